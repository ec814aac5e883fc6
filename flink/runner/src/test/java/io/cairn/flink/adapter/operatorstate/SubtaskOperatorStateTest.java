package io.cairn.flink.adapter.operatorstate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cairn.flink.adapter.bytes.Rope;
import io.cairn.flink.adapter.operatorstate.SubtaskSnapshot.Phase;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.RunnableFuture;
import org.apache.flink.api.common.ExecutionConfig;
import org.apache.flink.api.common.state.ListStateDescriptor;
import org.apache.flink.api.common.state.MapStateDescriptor;
import org.apache.flink.api.common.typeutils.base.StringSerializer;
import org.apache.flink.core.fs.CloseableRegistry;
import org.apache.flink.runtime.checkpoint.CheckpointOptions;
import org.apache.flink.runtime.checkpoint.OperatorSubtaskState;
import org.apache.flink.runtime.checkpoint.RoundRobinOperatorStateRepartitioner;
import org.apache.flink.runtime.checkpoint.TaskStateSnapshot;
import org.apache.flink.runtime.jobgraph.OperatorID;
import org.apache.flink.runtime.state.DefaultOperatorStateBackendBuilder;
import org.apache.flink.runtime.state.KeyGroupRangeOffsets;
import org.apache.flink.runtime.state.KeyGroupsStateHandle;
import org.apache.flink.runtime.state.OperatorStateBackend;
import org.apache.flink.runtime.state.OperatorStateHandle;
import org.apache.flink.runtime.state.OperatorStateHandle.Mode;
import org.apache.flink.runtime.state.OperatorStateHandle.StateMetaInfo;
import org.apache.flink.runtime.state.OperatorStreamStateHandle;
import org.apache.flink.runtime.state.SnapshotResult;
import org.apache.flink.runtime.state.memory.ByteStreamStateHandle;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SubtaskOperatorStateTest {
  private static final OperatorID OPERATOR = new OperatorID(1, 2);
  private static final OperatorID STATELESS = new OperatorID(3, 4);
  private static final StringSerializer TEXT = StringSerializer.INSTANCE;
  private static final ListStateDescriptor<String> SPLITS =
      new ListStateDescriptor<>("splits", TEXT);
  private static final ListStateDescriptor<String> FILES = new ListStateDescriptor<>("files", TEXT);
  private static final ListStateDescriptor<String> UNION = new ListStateDescriptor<>("union", TEXT);
  private static final MapStateDescriptor<String, String> RULES =
      new MapStateDescriptor<>("rules", TEXT, TEXT);

  @TempDir private Path scratch;
  private StoredTasks stores;
  private List<StoredTasks.Task> tasks;
  private final List<SubtaskOperatorState> subtasks = new ArrayList<>();
  private final List<Rope> offers = new ArrayList<>();

  @BeforeEach
  void open(@TempDir Path directory) {
    stores = new StoredTasks(directory);
  }

  @AfterEach
  void close() {
    stores.close();
  }

  @ParameterizedTest
  @CsvSource({"3,3,false", "2,2,true", "2,5,false", "3,2,true", "3,1,false"})
  void eachSubtaskGetsWhatFlinkWouldGiveIt(int before, int after, boolean compressed)
      throws Exception {
    restart(before);
    List<List<OperatorStateHandle>> handles = new ArrayList<>();
    for (int i = 0; i < before; i++) {
      TaskStateSnapshot snapshot = snapshot(filled(i, compressed), false);
      subtasks.get(i).save(snapshot);
      handles.add(List.copyOf(handlesOf(snapshot)));
    }

    List<TaskStateSnapshot> restored = restart(after);

    List<List<OperatorStateHandle>> onFlink =
        RoundRobinOperatorStateRepartitioner.INSTANCE.repartitionState(handles, before, after);
    for (int i = 0; i < after; i++) {
      assertThat(subtasks.get(i).hasCheckpoint()).isTrue();
      assertThat(contents(handlesOf(restored.get(i))))
          .containsExactlyInAnyOrderElementsOf(contents(onFlink.get(i)))
          .contains("union u0", "union u" + (before - 1));
      assertThat(restored.get(i).getSubtaskStateByOperatorID(STATELESS).hasState()).isFalse();
    }
  }

  @Test
  void aJobWithoutACheckpointRestoresNothing() throws Exception {
    assertThat(restart(2)).containsOnlyNulls();
    assertThat(subtasks).noneMatch(SubtaskOperatorState::hasCheckpoint);
  }

  @Test
  void onlyUnionStateTravelsIfTheParallelismIsUnchanged() throws Exception {
    restart(1);
    OperatorStateBackend backend = filled(0, false);
    backend.getListState(FILES).add("x".repeat(10_000));
    subtasks.get(0).save(snapshot(backend, false));

    restart(1);

    assertThat(offers.get(0).length()).isLessThan(2_000);
  }

  @Test
  void stateBeyondTheLimitOfCairnsListsSurvivesRescalesAndCanShrink() throws Exception {
    restart(2);
    byte[] large = new byte[(17 << 20) + 5];
    large[large.length - 1] = 7;
    subtasks.get(0).save(raw(new byte[] {1}));
    subtasks.get(1).save(raw(large));

    assertThat(rawOf(restart(1).get(0))).containsExactly(new byte[] {1}, large);

    subtasks.get(0).save(raw(new byte[] {2}));
    assertThat(rawOf(restart(1).get(0))).containsExactly(new byte[] {2});
  }

  @Test
  void blocksAreWrittenAgainOnlyIfTheStateHasChanged() throws Exception {
    restart(1);
    byte[] state = new byte[SnapshotSlot.MAX_SMALL_BYTES + 1];
    subtasks.get(0).save(raw(state));
    long written = tasks.get(0).store().writeBufferBytes();
    for (int i = 0; i < 50; i++) {
      subtasks.get(0).save(raw(state));
    }
    assertThat(tasks.get(0).store().writeBufferBytes()).isEqualTo(written);

    state[9] = 1;
    subtasks.get(0).save(raw(state));
    assertThat(rawOf(restart(1).get(0))).containsExactly(state);
  }

  @Test
  void aLargeBroadcastStateIsNotWrittenAgainWhenAListBesideItGrows() throws Exception {
    restart(1);
    OperatorStateBackend backend = filled(0, false);
    for (int i = 0; i < 3_000; i++) {
      backend.getBroadcastState(RULES).put("rule " + i, "x".repeat(1_000));
    }
    subtasks.get(0).save(snapshot(backend, false));
    long written = tasks.get(0).store().writeBufferBytes();

    for (int i = 0; i < 20; i++) {
      backend.getListState(FILES).add("file " + i);
      subtasks.get(0).save(snapshot(backend, false));
    }

    assertThat(tasks.get(0).store().writeBufferBytes() - written).isLessThan(Rope.CHUNK_BYTES);
    assertThat(scratch.toFile().list()).as("only the newest snapshot has a file").hasSize(1);
    List<String> saved = contents(handlesOf(snapshot(backend, false)));
    assertThat(contents(handlesOf(restart(1).get(0)))).isEqualTo(saved);
  }

  @Test
  void aVertexHasEndedOnlyWhenAllItsSubtasksWereClosed() throws Exception {
    restart(2);
    subtasks.get(0).save(snapshot(filled(0, false), true));
    subtasks.get(0).closed();
    subtasks.get(1).save(snapshot(filled(1, false), false));

    List<TaskStateSnapshot> partly = restart(2);
    assertThat(partly).noneMatch(TaskStateSnapshot::isTaskDeployedAsFinished);
    assertThat(partly).extracting(TaskStateSnapshot::isTaskFinished).containsExactly(true, false);
    // As on Flink, a closed subtask loses the state that is split among the subtasks.
    assertThat(contents(handlesOf(partly.get(0))))
        .containsExactly("union u0", "union u1", "rules {r=v0}");

    for (SubtaskOperatorState subtask : subtasks) {
      subtask.save(snapshot(filled(0, false), true));
      subtask.closed();
    }
    assertThat(restart(3)).allMatch(TaskStateSnapshot::isTaskDeployedAsFinished);
    assertThat(restart(3)).allMatch(TaskStateSnapshot::isTaskDeployedAsFinished);
  }

  @Test
  void stateOfAnOperatorThatLeftTheChainIsNotDroppedUnasked() throws Exception {
    restart(1);
    subtasks.get(0).save(snapshot(filled(0, false), false));
    StoredTasks.Task task = stores.restart(1).get(0);

    SubtaskOperatorState.Claims none =
        (stored, matters) -> {
          throw new IOException(stored + " matters: " + matters);
        };
    assertThatThrownBy(() -> SubtaskOperatorState.open(task, List.of(STATELESS), none))
        .hasMessage(OPERATOR + " matters: true");
  }

  @Test
  void rawKeyedStateIsRefused() throws Exception {
    restart(1);
    OperatorSubtaskState state =
        OperatorSubtaskState.builder()
            .setRawKeyedState(
                new KeyGroupsStateHandle(
                    new KeyGroupRangeOffsets(0, 0), new ByteStreamStateHandle("", new byte[1])))
            .build();

    assertThatThrownBy(() -> subtasks.get(0).save(new TaskStateSnapshot(Map.of(OPERATOR, state))))
        .hasMessageContaining("writes raw keyed state");
  }

  @Test
  void theFirstFormatIsStillRead() throws Exception {
    byte[] stored;
    try (InputStream in = getClass().getResourceAsStream("/golden/operator-state-1.bin")) {
      stored = in.readAllBytes();
    }

    SubtaskSnapshot snapshot = SubtaskSnapshot.decode(Rope.of(stored)).get(0);

    assertThat(snapshot.with(List.of()))
        .isEqualTo(new SubtaskSnapshot(1, 2, Phase.FINISHED, List.of()));
    assertThat(contents(snapshot.stateOf(OPERATOR).getManagedOperatorState()))
        .containsExactly(
            "splits s1.0", "splits s1.1", "splits s1.2", "files f1", "union u1", "rules {r=v1}");
    assertThat(SubtaskSnapshot.encode(List.of(snapshot)).toArray()).isEqualTo(stored);
  }

  @Test
  void aNewerFormatIsRefused() {
    assertThatThrownBy(() -> SubtaskSnapshot.decode(Rope.of(new byte[] {2})))
        .hasMessageContaining("has the format 2");
  }

  /** Restarts the tasks, and goes through the exchange at the start of a job. */
  private List<TaskStateSnapshot> restart(int parallelism) throws IOException {
    subtasks.clear();
    offers.clear();
    tasks = stores.restart(parallelism);
    for (StoredTasks.Task task : tasks) {
      SubtaskOperatorState subtask =
          SubtaskOperatorState.open(task, List.of(OPERATOR, STATELESS), (stored, matters) -> true);
      subtasks.add(subtask);
      offers.add(subtask.offer());
    }
    List<Rope> shares = OperatorStateExchange.shares(offers);
    List<TaskStateSnapshot> restored = new ArrayList<>();
    for (int i = 0; i < parallelism; i++) {
      restored.add(subtasks.get(i).restore(shares.get(i)));
    }
    return restored;
  }

  private static OperatorStateBackend filled(int subtask, boolean compressed) throws Exception {
    OperatorStateBackend backend = backend(List.of(), compressed);
    for (int i = 0; i < subtask + 2; i++) {
      backend.getListState(SPLITS).add("s" + subtask + "." + i);
    }
    backend.getListState(FILES).add("f" + subtask);
    backend.getListState(new ListStateDescriptor<>("empty", TEXT));
    backend.getUnionListState(UNION).add("u" + subtask);
    backend.getBroadcastState(RULES).put("r", "v" + subtask);
    return backend;
  }

  private static OperatorStateBackend backend(
      Collection<OperatorStateHandle> handles, boolean compressed) throws Exception {
    ExecutionConfig config = new ExecutionConfig();
    config.setUseSnapshotCompression(compressed);
    ClassLoader loader = SubtaskOperatorStateTest.class.getClassLoader();
    return new DefaultOperatorStateBackendBuilder(
            loader, config, false, handles, new CloseableRegistry())
        .build();
  }

  private TaskStateSnapshot snapshot(OperatorStateBackend backend, boolean finished)
      throws Exception {
    RunnableFuture<SnapshotResult<OperatorStateHandle>> written =
        backend.snapshot(
            1,
            0,
            new SpooledStreams(() -> scratch),
            CheckpointOptions.forCheckpointWithDefaultLocation());
    written.run();
    TaskStateSnapshot snapshot = new TaskStateSnapshot(1, finished);
    snapshot.putSubtaskStateByOperatorID(
        OPERATOR,
        OperatorSubtaskState.builder()
            .setManagedOperatorState(written.get().getJobManagerOwnedSnapshot())
            .build());
    return snapshot;
  }

  private static TaskStateSnapshot raw(byte[] element) {
    OperatorStateHandle handle =
        new OperatorStreamStateHandle(
            Map.of("raw", new StateMetaInfo(new long[] {0}, Mode.SPLIT_DISTRIBUTE)),
            new ByteStreamStateHandle("raw", element));
    return new TaskStateSnapshot(
        Map.of(OPERATOR, OperatorSubtaskState.builder().setRawOperatorState(handle).build()));
  }

  private static List<byte[]> rawOf(TaskStateSnapshot state) throws IOException {
    List<byte[]> streams = new ArrayList<>();
    for (var handle : state.getSubtaskStateByOperatorID(OPERATOR).getRawOperatorState()) {
      streams.add(handle.openInputStream().readAllBytes());
    }
    return streams;
  }

  private static Collection<OperatorStateHandle> handlesOf(TaskStateSnapshot state) {
    return state.getSubtaskStateByOperatorID(OPERATOR).getManagedOperatorState();
  }

  private static List<String> contents(Collection<OperatorStateHandle> handles) throws Exception {
    OperatorStateBackend backend = backend(handles, false);
    List<String> contents = new ArrayList<>();
    backend.getListState(SPLITS).get().forEach(element -> contents.add("splits " + element));
    backend.getListState(FILES).get().forEach(element -> contents.add("files " + element));
    backend.getUnionListState(UNION).get().forEach(element -> contents.add("union " + element));
    Map<String, String> rules = new TreeMap<>();
    backend.getBroadcastState(RULES).entries().forEach(e -> rules.put(e.getKey(), e.getValue()));
    contents.add("rules " + rules);
    return contents;
  }
}
