package io.cairn.flink.adapter.state;

import static org.junit.jupiter.api.Assertions.assertNull;

import io.cairn.storage.state.KeyedStateStore;
import io.cairn.storage.state.database.StateResources;
import io.cairn.storage.state.database.StateSettings;
import io.cairn.storage.state.rescale.RescaleRequest;
import io.cairn.storage.state.rescale.StatePart;
import io.cairn.storage.state.value.StateMemory;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.RunnableFuture;
import java.util.stream.Stream;
import org.apache.flink.api.common.JobID;
import org.apache.flink.api.common.state.State;
import org.apache.flink.api.common.state.StateDescriptor;
import org.apache.flink.api.common.typeutils.TypeSerializer;
import org.apache.flink.api.common.typeutils.base.StringSerializer;
import org.apache.flink.api.java.tuple.Tuple2;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.configuration.ReadableConfig;
import org.apache.flink.core.fs.CloseableRegistry;
import org.apache.flink.metrics.groups.UnregisteredMetricsGroup;
import org.apache.flink.runtime.checkpoint.CheckpointOptions;
import org.apache.flink.runtime.jobgraph.OperatorID;
import org.apache.flink.runtime.operators.testutils.MockEnvironment;
import org.apache.flink.runtime.state.AbstractKeyedStateBackend;
import org.apache.flink.runtime.state.AbstractStateBackend;
import org.apache.flink.runtime.state.CheckpointStreamFactory;
import org.apache.flink.runtime.state.ConfigurableStateBackend;
import org.apache.flink.runtime.state.DoneFuture;
import org.apache.flink.runtime.state.KeyGroupRange;
import org.apache.flink.runtime.state.KeyGroupRangeAssignment;
import org.apache.flink.runtime.state.KeyGroupRangeOffsets;
import org.apache.flink.runtime.state.KeyGroupedInternalPriorityQueue;
import org.apache.flink.runtime.state.KeyGroupsSavepointStateHandle;
import org.apache.flink.runtime.state.KeyGroupsStateHandle;
import org.apache.flink.runtime.state.Keyed;
import org.apache.flink.runtime.state.KeyedStateBackendParametersImpl;
import org.apache.flink.runtime.state.KeyedStateHandle;
import org.apache.flink.runtime.state.OperatorStateBackend;
import org.apache.flink.runtime.state.PriorityComparable;
import org.apache.flink.runtime.state.SavepointResources;
import org.apache.flink.runtime.state.SnapshotResult;
import org.apache.flink.runtime.state.StateBackend;
import org.apache.flink.runtime.state.StateBackend.KeyedStateBackendParameters;
import org.apache.flink.runtime.state.StateSnapshotTransformer.StateSnapshotTransformFactory;
import org.apache.flink.runtime.state.VoidNamespace;
import org.apache.flink.runtime.state.VoidNamespaceSerializer;
import org.apache.flink.runtime.state.hashmap.HashMapStateBackend;
import org.apache.flink.runtime.state.heap.HeapPriorityQueueElement;
import org.apache.flink.runtime.state.internal.InternalKvState;
import org.apache.flink.runtime.state.memory.ByteStreamStateHandle;
import org.apache.flink.runtime.state.ttl.TtlTimeProvider;
import org.apache.flink.runtime.util.OperatorSubtaskDescriptionText;
import org.apache.flink.streaming.api.operators.KeyedProcessOperator;
import org.apache.flink.table.runtime.operators.deduplicate.ProcTimeDeduplicateKeepFirstRowFunction;
import org.apache.flink.util.FileUtils;

/**
 * Plays the part of Cairn's tasks for tests of the keyed backend. Each backend gets a real store. A
 * backend's snapshot is a real snapshot of that store, and the handle names its directory.
 */
final class Stores extends AbstractStateBackend implements ConfigurableStateBackend, AutoCloseable {
  static final OperatorID OPERATOR = new OperatorID(1, 2);

  /** The number of Flink's key groups in the backends that {@link #task} returns. */
  static final int KEY_GROUPS = 4;

  /** The stores have this many key groups for each of Flink's. */
  private static final int FACTOR = 3;

  private static final long serialVersionUID = 1;

  private final Snapshots snapshots;
  private final Path directory;
  private final StateResources resources;
  private final List<KeyedStateStore> opened = new ArrayList<>();
  private final MockEnvironment environment = MockEnvironment.builder().build();
  private ReadableConfig settings = new Configuration();
  private int directories;

  /** The time for the TTL in the backends that {@link #task} returns. */
  long nowMillis;

  /**
   * Whether the backends belong to an operator of SQL, which stores each object that it changes.
   */
  boolean isSql;

  /** The ways in which state gets from one backend to the next. */
  enum Snapshots {
    /** Cairn's snapshots, which hold the rows themselves if the state is small. */
    USUAL,
    /** Cairn's snapshots, always as files of RocksDB. */
    FILES,
    /** Canonical savepoints, through {@link StoredKeyedState}. */
    CANONICAL,
    /** The usual snapshots, of a backend whose cache evicts all entries after each key. */
    EVICTING,
    /** The usual snapshots, of a backend whose values are copies. */
    COPIES
  }

  Stores(Snapshots snapshots) {
    this(snapshots, snapshots == Snapshots.EVICTING ? 0 : StateMemory.DEFAULT_OBJECT_BYTES);
  }

  Stores(Snapshots snapshots, long objectBytes) {
    this.resources = new StateResources(new StateMemory(32 << 20, 50, objectBytes));
    this.snapshots = snapshots;
    try {
      this.directory = Files.createTempDirectory("cairn-flink-state");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public StateBackend configure(ReadableConfig config, ClassLoader loader) {
    settings = config;
    return this;
  }

  @Override
  public OperatorStateBackend createOperatorStateBackend(OperatorStateBackendParameters parameters)
      throws Exception {
    return new HashMapStateBackend().createOperatorStateBackend(parameters);
  }

  /** Returns the parameters for one of an operator's tasks, which restores from any handles. */
  <K> KeyedStateBackendParametersImpl<K> parameters(
      TypeSerializer<K> keys,
      int keyGroups,
      KeyGroupRange range,
      TtlTimeProvider clock,
      List<KeyedStateHandle> handles) {
    return new KeyedStateBackendParametersImpl<>(
        environment,
        new JobID(),
        "test",
        keys,
        keyGroups,
        range,
        environment.getTaskKvStateRegistry(),
        clock,
        new UnregisteredMetricsGroup(),
        handles.stream().map(each -> each.getIntersection(range)).filter(Objects::nonNull).toList(),
        new CloseableRegistry());
  }

  @Override
  public <K> Backend<K> createKeyedStateBackend(KeyedStateBackendParameters<K> given)
      throws IOException {
    KeyedStateStore store = restore(given);
    opened.add(store);
    Configuration own = Configuration.fromMap(settings.toMap());
    if (snapshots == Snapshots.COPIES) {
      own.set(KeyedBackends.OBJECTS, false);
    }
    KeyedBackends backends = new KeyedBackends(store.rows(), own, Stores::scratch);
    if (isSql) {
      backends.watch(
          new KeyedProcessOperator<>(new ProcTimeDeduplicateKeepFirstRowFunction(0)) {
            @Override
            public OperatorID getOperatorID() {
              return OPERATOR;
            }
          });
    }
    try {
      ClassLoader loader = given.getEnv().getUserCodeClassLoader().asClassLoader();
      for (KeyedStateHandle handle : given.getStateHandles()) {
        if (handle instanceof KeyGroupsSavepointStateHandle) {
          Canonical.read(handle, store.rows(), OPERATOR, given.getNumberOfKeyGroups(), loader);
        }
      }
      return new Backend<>(backends.create(asInTask(given)), backends, store);
    } catch (Exception e) {
      throw new IOException("cannot restore the backend", e);
    }
  }

  /** Returns the backend for one of the tasks of an operator that has strings as keys. */
  Backend<String> task(int instance, int parallelism, KeyedStateHandle... handles)
      throws IOException {
    KeyGroupRange range =
        KeyGroupRangeAssignment.computeKeyGroupRangeForOperatorIndex(
            KEY_GROUPS, parallelism, instance);
    return createKeyedStateBackend(
        parameters(
            StringSerializer.INSTANCE, KEY_GROUPS, range, () -> nowMillis, List.of(handles)));
  }

  /** Returns an empty store that owns all key groups. */
  KeyedStateStore newStore(int keyGroups) {
    try {
      opened.add(
          KeyedStateStore.open(newDirectory(), StateSettings.of(resources, keyGroups, 0, 1)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return opened.get(opened.size() - 1);
  }

  static <K> KeyedStateBackendParameters<K> asInTask(KeyedStateBackendParameters<K> given) {
    return new KeyedStateBackendParametersImpl<>(
        given.getEnv(),
        given.getJobID(),
        new OperatorSubtaskDescriptionText(OPERATOR, "Counter", 0, 1).toString(),
        given.getKeySerializer(),
        given.getNumberOfKeyGroups(),
        given.getKeyGroupRange(),
        given.getKvStateRegistry(),
        given.getTtlTimeProvider(),
        given.getMetricGroup(),
        List.of(),
        given.getCancelStreamRegistry());
  }

  private KeyedStateStore restore(KeyedStateBackendParameters<?> given) throws IOException {
    KeyGroupRange range = given.getKeyGroupRange();
    StateSettings store = settingsOf(given.getNumberOfKeyGroups(), range);
    List<StatePart> parts = new ArrayList<>();
    for (KeyedStateHandle handle : given.getStateHandles()) {
      if (handle != null && !(handle instanceof KeyGroupsSavepointStateHandle)) {
        try (InputStream in = ((KeyGroupsStateHandle) handle).openInputStream()) {
          ByteBuffer named = ByteBuffer.wrap(in.readAllBytes());
          Path copy = newDirectory();
          copy(directory.resolve("d" + named.getInt()), copy);
          KeyGroupRange old = KeyGroupRange.of(named.getInt(), named.getInt());
          parts.add(new StatePart(copy, settingsOf(given.getNumberOfKeyGroups(), old).range()));
        }
      }
    }
    if (parts.isEmpty()) {
      return KeyedStateStore.open(newDirectory(), store);
    }
    return parts.size() == 1 && parts.get(0).range().equals(store.range())
        ? KeyedStateStore.open(parts.get(0).directory(), store)
        : KeyedStateStore.openRescaled(new RescaleRequest(newDirectory(), store, 0, 1, parts));
  }

  private StateSettings settingsOf(int keyGroups, KeyGroupRange range) {
    StateSettings usual =
        new StateSettings(
            resources,
            FACTOR * keyGroups,
            new io.cairn.api.KeyGroupRange(
                Math.max(0, FACTOR * range.getStartKeyGroup() - 1),
                FACTOR * range.getEndKeyGroup()
                    + (range.getEndKeyGroup() + 1 == keyGroups ? 2 : 1)));
    return snapshots == Snapshots.FILES ? usual.withSmallStateBytes(0) : usual;
  }

  private static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> all = Files.walk(from)) {
      for (Path each : all.toList()) {
        Files.copy(each, to.resolve(from.relativize(each).toString()));
      }
    }
  }

  private Path newDirectory() {
    return directory.resolve("d" + ++directories);
  }

  @Override
  public void close() throws IOException {
    opened.forEach(KeyedStateStore::close);
    resources.close();
    org.apache.flink.util.IOUtils.closeQuietly(environment);
    FileUtils.deleteDirectory(directory.toFile());
  }

  /** Passes everything to the backend under test, and takes the snapshots that a task would. */
  final class Backend<K> extends AbstractKeyedStateBackend<K> {
    final KeyedBackends all;
    final KeyedStateStore store;
    private final AbstractKeyedStateBackend<K> tested;

    Backend(AbstractKeyedStateBackend<K> tested, KeyedBackends all, KeyedStateStore store) {
      super(tested);
      this.tested = tested;
      this.all = all;
      this.store = store;
    }

    /** Returns a state in the namespace that Flink uses outside windows. */
    <S extends State> S state(StateDescriptor<S, ?> descriptor) throws Exception {
      return getPartitionedState(
          VoidNamespace.INSTANCE, VoidNamespaceSerializer.INSTANCE, descriptor);
    }

    /** Sets the current key if this task owns it, and returns whether it does. */
    boolean select(K key) {
      boolean owned =
          keyGroupRange.contains(KeyGroupRangeAssignment.assignToKeyGroup(key, numberOfKeyGroups));
      if (owned) {
        setCurrentKey(key);
      }
      return owned;
    }

    /** Returns a handle of the current state, or null if no state has been declared. */
    KeyedStateHandle snapshot() throws Exception {
      all.flush();
      StoredKeyedState stored = new StoredKeyedState(store.rows(), userCodeClassLoader);
      if (stored.operators().isEmpty()) {
        return null;
      }
      if (snapshots == Snapshots.CANONICAL) {
        return Canonical.write(stored.reader(OPERATOR), keySerializer);
      }
      store.snapshotLocal(newDirectory());
      ByteBuffer named =
          ByteBuffer.allocate(3 * Integer.BYTES)
              .putInt(directories)
              .putInt(keyGroupRange.getStartKeyGroup())
              .putInt(keyGroupRange.getEndKeyGroup());
      return new KeyGroupsStateHandle(
          new KeyGroupRangeOffsets(keyGroupRange),
          new ByteStreamStateHandle("d" + directories, named.array()));
    }

    @Override
    public RunnableFuture<SnapshotResult<KeyedStateHandle>> snapshot(
        long id, long time, CheckpointStreamFactory streams, CheckpointOptions options)
        throws Exception {
      assertNull(tested.snapshot(id, time, streams, options).get().getJobManagerOwnedSnapshot());
      return DoneFuture.of(SnapshotResult.of(snapshot()));
    }

    @Override
    public void setCurrentKey(K key) {
      tested.setCurrentKey(key);
    }

    @Override // since Flink 2
    public void setCurrentKeyAndKeyGroup(K key, int keyGroup) {
      ((RowKeyedBackend<K>) tested).setCurrentKeyAndKeyGroup(key, keyGroup);
    }

    @Override
    @SuppressWarnings("TypeParameterUnusedInFormals")
    public <N, V, E, S extends State, I extends S> I createOrUpdateInternalState(
        TypeSerializer<N> namespaces,
        StateDescriptor<S, V> descriptor,
        StateSnapshotTransformFactory<E> transformers)
        throws Exception {
      return tested.createOrUpdateInternalState(namespaces, descriptor, transformers);
    }

    @Override
    public <T extends HeapPriorityQueueElement & PriorityComparable<? super T> & Keyed<?>>
        KeyGroupedInternalPriorityQueue<T> create(String name, TypeSerializer<T> serializer) {
      return tested.create(name, serializer);
    }

    @Override
    public void publishQueryableStateIfEnabled(
        StateDescriptor<?, ?> descriptor, InternalKvState<?, ?, ?> state) {
      tested.publishQueryableStateIfEnabled(descriptor, state);
    }

    @Override
    public <N> Stream<K> getKeys(String state, N namespace) {
      return tested.getKeys(state, namespace);
    }

    @Override
    public <N> Stream<K> getKeys(List<String> states, N namespace) {
      return tested.getKeys(states, namespace);
    }

    @Override
    public <N> Stream<Tuple2<K, N>> getKeysAndNamespaces(String state) {
      return tested.getKeysAndNamespaces(state);
    }

    @Override
    public int numKeyValueStateEntries() {
      return tested.numKeyValueStateEntries();
    }

    @Override
    public boolean isSafeToReuseKVState() {
      return tested.isSafeToReuseKVState();
    }

    @Override // since Flink 2
    public String getBackendTypeIdentifier() {
      return ((RowKeyedBackend<K>) tested).getBackendTypeIdentifier();
    }

    @Override
    public SavepointResources<K> savepoint() throws Exception {
      return tested.savepoint();
    }

    @Override
    public void notifyCheckpointComplete(long checkpointId) throws Exception {
      tested.notifyCheckpointComplete(checkpointId);
    }
  }

  /** Long lists pass through this directory, and leave nothing in it. */
  static Path scratch() {
    return Path.of(System.getProperty("java.io.tmpdir"));
  }
}
