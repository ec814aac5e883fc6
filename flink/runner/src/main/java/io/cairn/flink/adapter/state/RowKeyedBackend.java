package io.cairn.flink.adapter.state;

import io.cairn.api.bare.HeapShare;
import io.cairn.api.bare.RowCursor;
import io.cairn.flink.adapter.version.KeyedBackendBase;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.RunnableFuture;
import java.util.stream.Stream;
import org.apache.flink.api.common.state.State;
import org.apache.flink.api.common.state.StateDescriptor;
import org.apache.flink.api.common.state.StateTtlConfig;
import org.apache.flink.api.common.typeutils.TypeSerializer;
import org.apache.flink.api.java.tuple.Tuple2;
import org.apache.flink.configuration.ReadableConfig;
import org.apache.flink.runtime.checkpoint.CheckpointOptions;
import org.apache.flink.runtime.state.CheckpointStreamFactory;
import org.apache.flink.runtime.state.DoneFuture;
import org.apache.flink.runtime.state.KeyExtractorFunction;
import org.apache.flink.runtime.state.KeyGroupedInternalPriorityQueue;
import org.apache.flink.runtime.state.Keyed;
import org.apache.flink.runtime.state.KeyedStateHandle;
import org.apache.flink.runtime.state.PriorityComparable;
import org.apache.flink.runtime.state.PriorityComparator;
import org.apache.flink.runtime.state.RegisteredKeyValueStateBackendMetaInfo;
import org.apache.flink.runtime.state.RegisteredPriorityQueueStateBackendMetaInfo;
import org.apache.flink.runtime.state.RegisteredStateMetaInfoBase;
import org.apache.flink.runtime.state.SavepointResources;
import org.apache.flink.runtime.state.SnapshotResult;
import org.apache.flink.runtime.state.StateBackend.KeyedStateBackendParameters;
import org.apache.flink.runtime.state.StateBackendLoader;
import org.apache.flink.runtime.state.StateSnapshotTransformer.StateSnapshotTransformFactory;
import org.apache.flink.runtime.state.heap.HeapPriorityQueueElement;
import org.apache.flink.runtime.state.heap.KeyGroupPartitionedPriorityQueue;
import org.apache.flink.runtime.state.internal.InternalKvState;
import org.apache.flink.runtime.state.metainfo.StateMetaInfoSnapshot.BackendStateType;
import org.apache.flink.runtime.state.metainfo.StateMetaInfoSnapshot.CommonSerializerKeys;
import org.apache.flink.util.FlinkRuntimeException;
import org.apache.flink.util.StateMigrationException;
import org.apache.flink.util.function.ThrowingConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The keyed state backend of one operator in one task. It keeps each state and each timer queue in
 * a sorted table of key-value entries, called rows.
 */
final class RowKeyedBackend<K> extends KeyedBackendBase<K> {

  /** The heap that a timer takes. */
  private static final int TIMER_BYTES = 130;

  /** The number of elements that a queue may always keep in memory. */
  private static final int QUEUE_CAPACITY = 32 << 10;

  /** The minimum number of elements that a queue may keep in memory for each key group. */
  private static final int MIN_KEY_GROUP_CAPACITY = 16;

  private static final int BATCH_ROWS = 1_024;
  private static final int KEYS_PER_ADAPTATION = 1_024;

  private final StateCatalog catalog;
  private final SerializerUpgrade upgrade;
  private final KeyBuilder<K> keys;
  private final @Nullable ObjectCache cache;
  private final boolean isSql;
  private final PendingLimit pendingLimit;
  private final HeapShare ofTimers;
  private final Map<String, Declared> declared = new LinkedHashMap<>();
  private final List<KeyGroupQueue<?>> queues = new ArrayList<>();
  private final Map<RowState<K, ?, ?>, TtlSweep> sweeps = new LinkedHashMap<>();
  private byte[] recordedKeySnapshot = {};

  /** A state or queue that the operator has declared, and the format that the catalog has. */
  private record Declared(RegisteredStateMetaInfoBase description, StateFormat recorded) {}

  /**
   * Says which states hold objects.
   *
   * @param cache null if all values are copies
   * @param isSql whether {@link SqlStates} decides for each state
   */
  record Caching(@Nullable ObjectCache cache, boolean isSql) {}

  RowKeyedBackend(
      KeyedStateBackendParameters<K> parameters,
      ReadableConfig settings,
      StateCatalog catalog,
      SerializerUpgrade upgrade,
      Caching caching,
      PendingLimit pendingLimit)
      throws IOException, StateMigrationException {
    super(parameters, upgrade.keys(parameters.getKeySerializer()), settings);
    this.catalog = catalog;
    this.upgrade = upgrade;
    this.cache = caching.cache();
    this.isSql = caching.isSql();
    this.pendingLimit = pendingLimit;
    this.ofTimers = catalog.newHeapShare();
    this.keys = new KeyBuilder<>(keySerializer, catalog);
  }

  @Override
  public void setCurrentKey(K key) {
    beforeNextKey();
    super.setCurrentKey(key);
    keys.setKey(key, getCurrentKeyGroupIndex());
  }

  @Override
  public void setCurrentKeyAndKeyGroup(K key, int keyGroup) {
    beforeNextKey();
    super.setCurrentKeyAndKeyGroup(key, keyGroup);
    keys.setKey(key, keyGroup);
  }

  @Override
  @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // Flink's signature needs both.
  public <N, V, E, S extends State, I extends S> I createOrUpdateInternalState(
      TypeSerializer<N> namespaceSerializer,
      StateDescriptor<S, V> descriptor,
      StateSnapshotTransformFactory<E> unusedTransformers)
      throws IOException, StateMigrationException {
    String name = descriptor.getName();
    checkUndeclared(name);
    upgrade.checkKind(name, descriptor.getType().name());
    TypeSerializer<N> namespaces = upgrade.namespaces(name, namespaceSerializer);
    TypeSerializer<V> values = upgrade.values(name, descriptor.getSerializer());
    StateFormat format =
        declare(
            new RegisteredKeyValueStateBackendMetaInfo<>(
                descriptor.getType(), name, namespaces, values));
    StateTtlConfig ttl = descriptor.getTtlConfig();
    TtlSweep sweep = null;
    if (ttl.isEnabled()
        && (ttl.getCleanupStrategies().inRocksdbCompactFilter()
            || ttl.getCleanupStrategies().inFullSnapshot()
            || ttl.getCleanupStrategies().getIncrementalCleanupStrategy() != null)) {
      long ttlMillis = ttl.getTimeToLive().toMillis();
      sweep = new TtlSweep(catalog, name, format.layout(), values, ttlMillis, ttlTimeProvider);
    }
    var parts = new RowState.Parts<>(name, catalog.rows(name), keys, namespaces, values, sweep);
    boolean hasCopies = isSql && !SqlStates.needsObjects(name, format);
    RowState<K, N, V> state = States.of(descriptor, parts, hasCopies ? null : cache);
    if (sweep != null) {
      sweeps.put(state.owner(), sweep);
    }
    return (I) state;
  }

  private void beforeNextKey() {
    // Timers can fire for a long time, during which the task does not call sweep.
    if (keys.changes() % KEYS_PER_ADAPTATION == KEYS_PER_ADAPTATION - 1) {
      adapt();
    } else {
      withCache(ObjectCache::trim);
    }
  }

  /** Brings what is in memory within its current limits. */
  private void adapt() {
    int rows = pendingLimit.rows();
    withCache(objects -> objects.adapt(rows));
    limitTimers(rows);
  }

  private void withCache(ThrowingConsumer<ObjectCache, IOException> action) {
    try {
      if (cache != null) {
        action.accept(cache);
      }
    } catch (IOException e) {
      throw new FlinkRuntimeException("cannot serialize a value of a state", e);
    }
  }

  @Override
  public void dispose() {
    super.dispose();
    withCache(ObjectCache::release);
    var unused = ofTimers.use(0);
  }

  /** Divides the share among the key groups. Each may double until the next call. */
  private void limitTimers(int pendingRows) {
    long count = 0;
    for (KeyGroupQueue<?> queue : queues) {
      count += queue.loadedCount();
    }
    long allowed = ofTimers.use(count * TIMER_BYTES) / TIMER_BYTES;
    long each =
        Math.min(allowed, 2 * count + QUEUE_CAPACITY) / keyGroupRange.getNumberOfKeyGroups();
    int unwritten = pendingRows / keyGroupRange.getNumberOfKeyGroups();
    queues.forEach(queue -> queue.allow((int) Math.min(each, Integer.MAX_VALUE), unwritten));
  }

  /**
   * Creates a queue. The queues of the single key groups are merged by the same Flink class as in
   * the RocksDB backend. Timers with equal times therefore fire in the same order as with that
   * backend.
   */
  @Override
  public <T extends HeapPriorityQueueElement & PriorityComparable<? super T> & Keyed<?>>
      KeyGroupedInternalPriorityQueue<T> create(String name, TypeSerializer<T> serializer) {
    checkUndeclared(name);
    TypeSerializer<T> elements;
    try {
      upgrade.checkKind(name, BackendStateType.PRIORITY_QUEUE.name());
      elements = upgrade.values(name, serializer);
      var unused = declare(new RegisteredPriorityQueueStateBackendMetaInfo<>(name, elements));
    } catch (IOException | StateMigrationException e) {
      throw new FlinkRuntimeException(e.getMessage(), e);
    }
    int capacity =
        Math.max(MIN_KEY_GROUP_CAPACITY, QUEUE_CAPACITY / keyGroupRange.getNumberOfKeyGroups());
    KeyGroupQueue.Shared<T> shared =
        new KeyGroupQueue.Shared<>(catalog.rows(name), elements, capacity);
    return new KeyGroupPartitionedPriorityQueue<T, KeyGroupQueue<T>>(
        KeyExtractorFunction.forKeyedObjects(),
        PriorityComparator.forPriorityComparableObjects(),
        (keyGroup, unusedCount, unusedKeys, unusedOrder) -> {
          KeyGroupQueue<T> queue = new KeyGroupQueue<>(shared, catalog.storedGroup(keyGroup));
          queues.add(queue);
          return queue;
        },
        keyGroupRange,
        numberOfKeyGroups);
  }

  private void checkUndeclared(String name) {
    if (declared.containsKey(name)) {
      throw new IllegalStateException("state '" + name + "' has already been declared");
    }
  }

  private StateFormat declare(RegisteredStateMetaInfoBase description) throws IOException {
    StateFormat format = StateFormat.of(description.snapshot());
    recordKeyFormat();
    catalog.setFormat(description.getName(), format);
    declared.put(description.getName(), new Declared(description, format));
    return format;
  }

  private void recordKeyFormat() throws IOException {
    KeyFormat format = KeyFormat.of(numberOfKeyGroups, keySerializer.snapshotConfiguration());
    if (!Arrays.equals(format.snapshot(), recordedKeySnapshot)) {
      if (cache != null || !catalog.expectsCopies()) {
        catalog.allowObjects();
      }
      catalog.setKeyFormat(format);
      recordedKeySnapshot = format.snapshot();
    }
  }

  /**
   * Writes the objects and timers that are only in memory, and the formats that have changed. The
   * snapshot of a serializer can change with use, for example when a POJO serializer meets a new
   * subclass.
   */
  void flush() throws IOException {
    withCache(ObjectCache::flush);
    queues.forEach(KeyGroupQueue::flush);
    if (!declared.isEmpty()) {
      recordKeyFormat();
    }
    for (Map.Entry<String, Declared> state : declared.entrySet()) {
      RegisteredStateMetaInfoBase description = state.getValue().description();
      StateFormat format = StateFormat.of(description.snapshot());
      if (!format.isSameAs(state.getValue().recorded())) {
        catalog.setFormat(state.getKey(), format);
        state.setValue(new Declared(description, format));
      }
    }
  }

  /**
   * Continues the search for expired rows by one step in each state that has a TTL sweep, and
   * brings what is in memory within its current limits.
   */
  void sweep() throws IOException {
    adapt();
    for (Map.Entry<RowState<K, ?, ?>, TtlSweep> sweep : sweeps.entrySet()) {
      if (sweep.getKey() instanceof CachedState<?, ?, ?, ?> cached) {
        sweep.getValue().evict(cached);
      }
      sweep.getValue().step();
    }
  }

  @Override
  public <N> Stream<K> getKeys(String state, N namespace) {
    return getKeys(List.of(state), namespace);
  }

  @Override
  public <N> Stream<K> getKeys(List<String> states, N namespace) {
    return this.<N>scan(states).map(scan -> scan.keys(namespace)).orElseGet(Stream::empty);
  }

  @Override
  public <N> Stream<Tuple2<K, N>> getKeysAndNamespaces(String state) {
    return this.<N>scan(List.of(state)).map(KeyScan::keysAndNamespaces).orElseGet(Stream::empty);
  }

  /**
   * Returns a scan of the given states, and leaves out any that do not exist. A stored state is
   * included even if the operator has not declared it.
   */
  private <N> Optional<KeyScan<K, N>> scan(List<String> states) {
    withCache(ObjectCache::writeBack);
    List<String> existing = new ArrayList<>();
    TypeSerializer<N> common = null;
    for (String state : states) {
      TypeSerializer<N> namespaces = namespacesOf(state);
      if (namespaces != null) {
        if (common != null && common.getClass() != namespaces.getClass()) {
          throw new FlinkRuntimeException("the states " + states + " have different namespaces");
        }
        common = namespaces;
        existing.add(state);
      }
    }
    return common == null
        ? Optional.empty()
        : Optional.of(new KeyScan<>(catalog, existing, keySerializer, common));
  }

  @SuppressWarnings("unchecked") // Flink's interface leaves the type of namespaces to the caller.
  private <N> @Nullable TypeSerializer<N> namespacesOf(String state) {
    Declared known = declared.get(state);
    if (known != null) {
      return known.description() instanceof RegisteredKeyValueStateBackendMetaInfo<?, ?> values
          ? (TypeSerializer<N>) values.getNamespaceSerializer()
          : null;
    }
    try {
      List<StateCatalog.Part> parts = catalog.parts(state);
      if (parts.isEmpty() || parts.get(0).format().layout() == StateFormat.Layout.QUEUE) {
        return null;
      }
      StateFormat format = parts.get(0).format();
      return format
          .<N>read(CommonSerializerKeys.NAMESPACE_SERIALIZER, catalog.loader())
          .restoreSerializer();
    } catch (IOException e) {
      throw new FlinkRuntimeException("cannot read the format of state '" + state + "'", e);
    }
  }

  @Override
  public int numKeyValueStateEntries() {
    queues.forEach(KeyGroupQueue::flush);
    withCache(ObjectCache::writeBack);
    int count = 0;
    for (String state : catalog.states()) {
      for (RowCursor cursor = catalog.cursor(state, keyGroupRange, BATCH_ROWS); cursor.next(); ) {
        count++;
      }
    }
    return count;
  }

  /** Returns an empty result, because the snapshot of Cairn's task contains the state. */
  @Override
  public RunnableFuture<SnapshotResult<KeyedStateHandle>> snapshot(
      long checkpointId, long time, CheckpointStreamFactory streams, CheckpointOptions options) {
    return DoneFuture.of(SnapshotResult.empty());
  }

  @Override
  public SavepointResources<K> savepoint() {
    throw new UnsupportedOperationException(
        "a running task writes no canonical savepoint; export one of Cairn's savepoints instead");
  }

  @Override
  public void notifyCheckpointComplete(long checkpointId) {}

  /** Does nothing, like a Flink cluster on which queryable state is not enabled. */
  @Override
  public void publishQueryableStateIfEnabled(
      StateDescriptor<?, ?> descriptor, InternalKvState<?, ?, ?> state) {}

  /** Returns whether the backend keeps no object that it is given. */
  @Override
  public boolean isSafeToReuseKVState() {
    return cache == null;
  }

  /**
   * Returns the name of the backend of Flink that behaves like this one. Some SQL operators choose
   * their algorithm by this name, and with RocksDB they rely on copied values and sorted maps.
   */
  @Override // since Flink 2
  public String getBackendTypeIdentifier() {
    return cache == null
        ? StateBackendLoader.ROCKSDB_STATE_BACKEND_NAME
        : StateBackendLoader.HASHMAP_STATE_BACKEND_NAME;
  }
}
