package io.cairn.flink.savepoint;

import static io.cairn.flink.savepoint.RefusedSavepointTest.refusalOf;
import static io.cairn.flink.savepoint.RetainedCheckpointTest.HEAP_MEBIBYTES;
import static io.cairn.flink.savepoint.RoundTripTest.END;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.cairn.local.LocalJobException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.flink.api.common.functions.OpenContext;
import org.apache.flink.api.common.functions.RichFlatMapFunction;
import org.apache.flink.api.common.state.v2.ValueState;
import org.apache.flink.api.common.state.v2.ValueStateDescriptor;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.runtime.state.IncrementalRemoteKeyedStateHandle;
import org.apache.flink.runtime.state.StateSnapshotContext;
import org.apache.flink.runtime.state.filesystem.FileStateHandle;
import org.apache.flink.streaming.api.datastream.DataStream;
import org.apache.flink.streaming.api.datastream.KeyedStream;
import org.apache.flink.streaming.api.operators.AbstractStreamOperator;
import org.apache.flink.streaming.api.operators.OneInputStreamOperator;
import org.apache.flink.streaming.runtime.streamrecord.StreamRecord;
import org.apache.flink.util.Collector;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Starts jobs from checkpoints of Flink that Cairn cannot read, or that are no longer whole. */
@Tag("full")
@SuppressWarnings("serial")
final class RefusedCheckpointIT {
  private static final String CANONICAL =
      "take a savepoint with 'flink savepoint --type canonical'";

  @TempDir static Path shared;

  private static Map<Job, String> checkpoints;

  /** The jobs of which Flink takes a checkpoint. */
  private enum Job {
    UNALIGNED,
    CHANGELOG,
    FORST,
    RAW,
    INCOMPLETE,
    DAMAGED;

    Trip.Leg leg(String directory) {
      Trip trip = new Trip(Path.of(directory, name()), END, this::steps);
      Trip.Leg leg = Leftover.ROCKSDB_INCREMENTAL.configure(trip.leg(1, END));
      return switch (this) {
        case UNALIGNED -> leg.with("execution.checkpointing.unaligned.enabled", "true");
        case CHANGELOG ->
            leg.with("state.changelog.enabled", "true")
                .with("state.changelog.storage", "filesystem")
                .with("state.changelog.dstl.dfs.base-path", trip.path("log").toUri().toString());
        case FORST -> leg.with("state.backend.type", "forst");
        case RAW -> leg.with("state.backend.type", "hashmap");
        case INCOMPLETE, DAMAGED -> leg.with("execution.checkpointing.data-inline-threshold", "0");
      };
    }

    private DataStream<String> steps(DataStream<Long> numbers) {
      KeyedStream<Long, Long> keyed = numbers.keyBy(number -> number % 7, Types.LONG);
      return switch (this) {
        case UNALIGNED -> keyed.map(Job::slowly, Types.STRING).uid("slow");
        case FORST -> keyed.enableAsyncState().flatMap(new Last()).name("Last").uid("last");
        case RAW -> keyed.transform("Raw", Types.STRING, new Raw()).uid("raw");
        case CHANGELOG, INCOMPLETE, DAMAGED -> Medley.totals(numbers).uid("totals");
      };
    }

    /** At this rate, the records before the checkpoint would take many minutes. */
    private static String slowly(long number) throws InterruptedException {
      Thread.sleep(2_000);
      return Long.toString(number);
    }
  }

  @BeforeAll
  static void takeCheckpoints() throws Exception {
    String directory = shared.toString();
    checkpoints =
        OtherProcess.onFlink(
            shared,
            HEAP_MEBIBYTES,
            flink -> {
              Map<Job, String> taken = new HashMap<>();
              for (Job job : Job.values()) {
                taken.put(job, flink.start(job.leg(directory)).readTo(300).checkpoint());
              }
              return taken;
            });
  }

  private static Trip.Leg from(Job job) {
    return job.leg(shared.toString()).from(checkpoints.get(job));
  }

  @Test
  void inFlightRecordsAreRefusedEvenIfTheirOperatorIsDropped() {
    String expected =
        "it is an unaligned checkpoint with in-flight records, which Cairn cannot read: "
            + CANONICAL
            + ", or let Flink continue with 'execution.checkpointing.unaligned.enabled: false'"
            + " until its next checkpoint";
    assertEquals(expected, refusalOf(from(Job.UNALIGNED)));
    assertEquals(
        expected,
        refusalOf(
            from(Job.UNALIGNED)
                .with(numbers -> Medley.totals(numbers).uid("other"))
                .with("execution.state-recovery.ignore-unclaimed-state", "true")));
  }

  @Test
  void aChangelogIsRefused() {
    assertThat(refusalOf(from(Job.CHANGELOG)))
        .startsWith("the keyed state of 'Totals")
        .contains("is in a changelog", CANONICAL, "'state.changelog.enabled: false'");
  }

  @Test
  void asynchronousStateOfForStIsRefusedUnlessItIsDropped() {
    assertThat(refusalOf(from(Job.FORST)))
        .startsWith("the state 'last' of 'Last")
        .contains("is in ForSt's format", "--allowNonRestoredState");
    Trip.Leg without =
        from(Job.FORST)
            .with(numbers -> Medley.totals(numbers).uid("other"))
            .with("execution.state-recovery.ignore-unclaimed-state", "true");
    assertThat(OnCairn.plan(without).submission().droppedState()).hasSize(1);
  }

  @Test
  void synchronousStateOfForStIsRead(@TempDir Path directory) throws Exception {
    Leftover kind = Leftover.FORST_SYNCHRONOUS;
    String left = RetainedCheckpointTest.killFlink(directory, EnumSet.of(kind)).get(kind);
    RetainedCheckpointTest.assertContinues(directory, kind, left, 3);
  }

  @Test
  void rawStateIsNotTakenForTimers() {
    assertThat(refusalOf(from(Job.RAW))).contains("has raw keyed state, which Cairn cannot store");
  }

  @Test
  void eachSharedFileThatIsTruncatedOrMissingIsNamed() throws Exception {
    for (Path file : sharedFiles(Job.INCOMPLETE)) {
      byte[] whole = Files.readAllBytes(file);
      Files.write(file, Arrays.copyOf(whole, whole.length - 1));
      assertThat(refusalOf(from(Job.INCOMPLETE))).contains(file + " has only");
      Files.delete(file);
      assertThat(refusalOf(from(Job.INCOMPLETE))).contains(file + " is missing: end Flink's job");
      Files.write(file, whole);
    }
  }

  @Test
  void aDamagedBlockFailsTheJobInsteadOfLosingItsRows() throws Exception {
    for (Path file : sharedFiles(Job.DAMAGED)) {
      byte[] bytes = Files.readAllBytes(file);
      bytes[10] ^= 1; // Each file begins with a block of rows.
      Files.write(file, bytes);
    }
    try (OnCairn cairn = OnCairn.start(from(Job.DAMAGED))) {
      assertThat(assertThrows(LocalJobException.class, cairn::finish).getMessage())
          .contains("RocksDB cannot read its files", "checksum");
    }
  }

  private static List<Path> sharedFiles(Job job) throws Exception {
    var subtask = Savepoints.operator(OnFlink.pathOf(checkpoints.get(job)), "totals").getState(0);
    var database =
        (IncrementalRemoteKeyedStateHandle) subtask.getManagedKeyedState().iterator().next();
    assertThat(database.getSharedState()).isNotEmpty();
    return database.getSharedState().stream()
        .map(file -> Path.of(((FileStateHandle) file.getHandle()).getFilePath().getPath()))
        .toList();
  }

  /** Keeps the last number of each key in asynchronous state. */
  private static final class Last extends RichFlatMapFunction<Long, String> {
    private transient ValueState<Long> last;

    @Override
    public void open(OpenContext unused) {
      last = getRuntimeContext().getState(new ValueStateDescriptor<>("last", Types.LONG));
    }

    @Override
    public void flatMap(Long number, Collector<String> out) {
      var unused = last.asyncUpdate(number);
    }
  }

  /** Writes bytes of its own for each key group. */
  private static final class Raw extends AbstractStreamOperator<String>
      implements OneInputStreamOperator<Long, String> {
    @Override
    protected boolean isUsingCustomRawKeyedState() {
      return true;
    }

    @Override
    public void snapshotState(StateSnapshotContext context) throws Exception {
      var out = context.getRawKeyedOperatorStateOutput();
      for (int group : out.getKeyGroupList()) {
        out.startNewKeyGroup(group);
        out.write(group);
      }
    }

    @Override
    public void processElement(StreamRecord<Long> record) {}
  }
}
