package io.cairn.agent.task;

import io.cairn.agent.task.exchange.KeyAddress;
import io.cairn.agent.task.time.KeyTimers;
import io.cairn.agent.task.time.TaskClock;
import io.cairn.api.BadRecordPolicy;
import io.cairn.api.CheckFinding;
import io.cairn.api.DeadLetter;
import io.cairn.api.DescribedSerializer;
import io.cairn.api.EventClock;
import io.cairn.api.EventTime;
import io.cairn.api.InputSplit;
import io.cairn.api.JobArguments;
import io.cairn.api.KeyBy;
import io.cairn.api.KeyGroupRange;
import io.cairn.api.KeyedContext;
import io.cairn.api.ListState;
import io.cairn.api.MapState;
import io.cairn.api.OperatorCode;
import io.cairn.api.OperatorState;
import io.cairn.api.RecordTimestamp;
import io.cairn.api.Serializer;
import io.cairn.api.SpanState;
import io.cairn.api.TaskBlocks;
import io.cairn.api.TaskMetrics;
import io.cairn.api.Timer;
import io.cairn.api.Timers;
import io.cairn.api.ValueState;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.BlobStores;
import io.cairn.storage.entries.OperatorStateNames;
import io.cairn.storage.state.IncompatibleStateException;
import io.cairn.storage.state.KeyedStateStore;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The context that user code receives when it is opened. It describes the task, and creates the
 * code's states and timers in the task's state store.
 */
public final class StoreContext implements KeyedContext {
  private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9_-]{0,63}");

  private final TaskIdentity identity;
  private final KeyedStateStore store;
  private final Map<String, String> hadoopSettings;
  private final TaskMetrics metrics;
  private final Set<String> declared = new HashSet<>();
  private final Map<String, HeldList<?>> lists = new TreeMap<>();
  private final Map<String, List<Serializer<?>>> serializers = new TreeMap<>();
  private final Findings findings;
  private final TaskParameters parameters;
  private final RecordTimestamp recordTimestamp = new RecordTimestamp();
  private @Nullable KeyTimers timers;
  private @Nullable KeyTimers eventTimers;
  private @Nullable SourceTime<?> sourceTime;
  private @Nullable TaskClock eventClock;
  private Duration windowLength = Duration.ZERO;
  private long wallMillis;
  private boolean sealed;

  /** Creates the context of one task, in which no state is declared yet. */
  public StoreContext(
      TaskIdentity identity,
      KeyedStateStore store,
      Map<String, String> hadoopSettings,
      TaskMetrics metrics) {
    this.identity = identity;
    this.store = store;
    this.hadoopSettings = hadoopSettings;
    this.metrics = metrics;
    this.findings = new Findings(identity.node().id(), identity.spec().inherited());
    store.follow(findings.schemaRules(identity));
    this.parameters = new TaskParameters(identity, store, () -> openEventTimers().nextAtMillis());
  }

  @Override
  public TaskParameters parameters() {
    return parameters;
  }

  @Override
  public Optional<Boolean> sharesRestored(String list) {
    return parameters.sharesRestored(list);
  }

  @Override
  public void report(CheckFinding finding) {
    findings.add(finding);
  }

  /** Returns what the code has reported. */
  public Findings findings() {
    return findings;
  }

  @Override
  public RecordTimestamp recordTimestamp() {
    return recordTimestamp;
  }

  @Override
  public boolean hasDeadLetterSink() {
    return identity.plan().deadLetterSink().isPresent();
  }

  @Override
  @SuppressWarnings("unchecked") // JobBuilder.deadLetters takes only a sink of dead letters.
  public Optional<DeadLetterSink> deadLetterSink() {
    return identity
        .plan()
        .deadLetterSink()
        .filter(node -> !node.id().equals(operatorId()))
        .map(
            node ->
                new DeadLetterSink(
                    node.id(), ((OperatorCode.OfSink<DeadLetter>) node.code()).code()));
  }

  /**
   * Returns the serializers of each state that was declared, by the name under which it is kept.
   */
  public Map<String, List<Serializer<?>>> serializers() {
    return Collections.unmodifiableMap(serializers);
  }

  /** Returns the store that holds the task's state. */
  public KeyedStateStore store() {
    return store;
  }

  /**
   * Forbids further declarations of keyed states and timers. It is called once the user code has
   * been opened.
   */
  void seal() {
    sealed = true;
  }

  void checkDeclared(String name) {
    if (!declared.contains(name)) {
      throw new IllegalArgumentException("no state '" + name + "' was declared: " + declared);
    }
  }

  @Override
  public <V> ValueState<V> value(String name, Serializer<V> serializer) {
    declare(name, serializer);
    return opened(name, () -> store.value(name, serializer));
  }

  @Override
  public <V> ListState<V> list(String name, Serializer<V> serializer) {
    declare(name, serializer);
    return opened(name, () -> store.list(name, serializer));
  }

  @Override
  public <M, V> MapState<M, V> map(
      String name, Serializer<M> keySerializer, Serializer<V> serializer) {
    declare(name, keySerializer, serializer);
    return opened(name, () -> store.map(name, keySerializer, serializer));
  }

  @Override
  public <M, V> SpanState<M, V> spans(
      String name, Serializer<M> keySerializer, Serializer<V> serializer) {
    declare(name, keySerializer, serializer);
    return opened(name, () -> store.spans(name, keySerializer, serializer));
  }

  @Override
  public LongSupplier clock() {
    return () -> wallMillis;
  }

  /** Sets the processing time that {@link #clock} returns from now on. */
  public void now(long millis) {
    wallMillis = millis;
    parameters.now(millis);
  }

  @Override
  public EventClock eventClock() {
    requireWatermarks("operator '%s' uses event time");
    if (eventClock == null) {
      if (sealed) {
        throw new IllegalStateException("the event-time clock must be requested in open()");
      }
      eventClock = new TaskClock();
    }
    return eventClock;
  }

  /** Returns the event-time clock, or null if the user code has not asked for it. */
  @Nullable TaskClock taskClock() {
    return eventClock;
  }

  private void requireWatermarks(String what) {
    if (!identity.node().traits().isTimed()) {
      throw new IllegalStateException(
          what.formatted(operatorId())
              + ", but its input has no watermarks: call withWatermarks on the source's stream");
    }
  }

  /**
   * Opens a state, and adds advice to the error if the stored state is incompatible. Without the
   * advice, users might rename the state, and so lose its data.
   */
  private <S> S opened(String name, Supplier<S> open) {
    try {
      return open.get();
    } catch (IncompatibleStateException e) {
      throw e.advising(
          "use the old type, or begin without this state: --drop-state "
              + operatorId()
              + "/"
              + name);
    }
  }

  /** Declares the schema of the keys, and throws if the stored keys are incompatible with it. */
  void declareKeys(Serializer<?> keys) {
    try {
      store.declareKeys(DescribedSerializer.typeOf(keys));
    } catch (IncompatibleStateException e) {
      throw e.advising(
          "use the old type, or begin without the operator's state: --drop-state " + operatorId());
    }
  }

  /** Returns the names of the stored keyed states that the code has not declared. */
  SortedSet<String> undeclaredStates() {
    SortedSet<String> undeclared = new TreeSet<>(store.storedStates());
    undeclared.removeAll(declared);
    undeclared.remove(TaskParameters.CHANGED);
    allTimers().forEach(of -> undeclared.removeIf(of::isOwn));
    return undeclared;
  }

  /** Returns the timers of those clocks that the code has asked for. */
  public List<KeyTimers> allTimers() {
    return Stream.of(timers, eventTimers).filter(Objects::nonNull).toList();
  }

  /** Returns the names of the stored operator state lists that the code has not declared. */
  SortedSet<String> undeclaredLists() {
    SortedSet<String> undeclared = OperatorStateNames.listsIn(store.operatorState());
    undeclared.removeAll(lists.keySet());
    return undeclared;
  }

  /** Returns whether the code has declared a list that is not in the restored state. */
  boolean hasNewLists() {
    return !OperatorStateNames.listsIn(store.operatorState()).containsAll(lists.keySet());
  }

  @Override
  public <V> OperatorState<V> operatorState(
      String name, Serializer<V> serializer, OperatorState.Redistribution sharing) {
    checkName(name);
    if (lists.containsKey(name)) {
      throw new IllegalArgumentException("list '" + name + "' is declared twice");
    }
    parameters.declareList(name, sharing);
    String stored = OperatorStateNames.LIST + name;
    var rules = findings.schemaRules(identity);
    var state = store.operatorState();
    HeldList<V> list = opened(name, () -> HeldList.open(stored, serializer, sharing, state, rules));
    lists.put(name, list);
    serializers.put(stored, List.of(serializer));
    return list;
  }

  @Override
  public TaskBlocks blocks(String name, String schema) {
    declare(name);
    return opened(name, () -> store.blocks(name, schema));
  }

  /**
   * Writes the declared lists and the parameters into the operator state store, before a snapshot.
   */
  public void keepLists() throws IOException {
    for (HeldList<?> list : lists.values()) {
      list.keep();
    }
    parameters.keep();
  }

  @Override
  public Timers timers() {
    return openTimers().unnamed();
  }

  @Override
  public Timer timer(String name) {
    checkName(name);
    return openTimers().named(name);
  }

  private KeyTimers openTimers() {
    if (timers == null) {
      if (sealed) {
        throw new IllegalStateException("timers must be requested in open()");
      }
      timers = new KeyTimers(store, identity.spec().formatLevel());
    }
    return timers;
  }

  @Override
  public Timer eventTimer(String name) {
    checkName(name);
    return openEventTimers().named(name);
  }

  @Override
  public Timers eventTimers() {
    return openEventTimers().unnamed();
  }

  private KeyTimers openEventTimers() {
    requireWatermarks("operator '%s' uses event-time timers");
    if (eventTimers == null) {
      if (sealed) {
        throw new IllegalStateException("timers must be requested in open()");
      }
      eventTimers = new KeyTimers(store);
    }
    return eventTimers;
  }

  /** Returns the event-time timers, or null if the user code has not asked for them. */
  @Nullable KeyTimers keyEventTimers() {
    return eventTimers;
  }

  /** Returns this source's timestamp and watermark settings, or empty if it has no event time. */
  Optional<EventTime<?>> eventTime() {
    return identity.node().traits().time();
  }

  UpstreamSources upstream() {
    return new UpstreamSources(identity);
  }

  @Override
  public void declareWindowLength(Duration length) {
    windowLength = length.compareTo(windowLength) > 0 ? length : windowLength;
  }

  /** Returns the longest window length that the user code has declared. */
  Duration windowLength() {
    return windowLength;
  }

  @Override
  public int formatLevel() {
    return identity.spec().formatLevel();
  }

  @Override
  public Optional<BadRecordPolicy> badRecordPolicy() {
    return Optional.ofNullable(identity.spec().badRecords().get(operatorId()));
  }

  /** Sets the watermark generator of a source task, which {@link #inputSplit} then uses. */
  void useWatermarks(SourceTime<?> ofSource) {
    sourceTime = ofSource;
  }

  @Override
  public InputSplit inputSplit(String id) {
    return sourceTime == null ? InputSplit.untimed() : sourceTime.split(id);
  }

  /** Returns the processing-time timers, or null if the user code has not asked for them. */
  @Nullable KeyTimers keyTimers() {
    return timers;
  }

  @Override
  public String clusterId() {
    return identity.spec().clusterId();
  }

  @Override
  public long jobId() {
    return identity.spec().jobId();
  }

  @Override
  public long attempt() {
    return identity.spec().attempt();
  }

  @Override
  public String operatorId() {
    return identity.node().id();
  }

  @Override
  public int instance() {
    return identity.instance();
  }

  @Override
  public int parallelism() {
    return identity.node().parallelism();
  }

  @Override
  public JobArguments arguments() {
    return identity.spec().arguments();
  }

  @Override
  public KeyGroupRange keyGroups() {
    return identity.keyGroups();
  }

  @Override
  public <K> boolean ownsKey(K key, Serializer<K> serializer) {
    KeyBy<K, K> itself = new KeyBy<>(same -> same, serializer);
    return new KeyAddress<>(itself, identity.plan().keyGroups())
        .isOwner(key, parallelism(), instance());
  }

  @Override
  public Optional<byte[]> restored() {
    return Optional.ofNullable(store.operatorState().get(OperatorStateNames.USER));
  }

  @Override
  public Optional<List<byte[]>> restoredSplits() {
    return Optional.ofNullable(store.operatorState().getList(OperatorStateNames.SPLITS));
  }

  @Override
  public TaskMetrics metrics() {
    return metrics;
  }

  @Override
  public BlobStore openBlobStore(URI root) throws IOException {
    return BlobStores.open(root, hadoopSettings);
  }

  private static void checkName(String name) {
    if (!NAME.matcher(name).matches()) {
      throw new IllegalArgumentException("state name '" + name + "' must match " + NAME);
    }
  }

  private void declare(String name, Serializer<?>... used) {
    if (sealed) {
      throw new IllegalStateException("state '" + name + "' is declared after open()");
    }
    checkName(name);
    if (!declared.add(name)) {
      throw new IllegalArgumentException("state '" + name + "' is declared twice");
    }
    parameters.checkDeclared(name);
    serializers.put(name, List.of(used));
  }

  @Override
  @Deprecated(since = "0.4.0")
  public io.cairn.api.InputPart inputPart(String id) {
    return io.cairn.api.InputPart.of(inputSplit(id));
  }

  @Override
  @Deprecated(since = "0.4.0")
  public <V> io.cairn.api.TaskList<V> taskList(
      String name, Serializer<V> serializer, io.cairn.api.TaskList.Sharing sharing) {
    return io.cairn.api.TaskList.of(operatorState(name, serializer, sharing.redistribution()));
  }
}
