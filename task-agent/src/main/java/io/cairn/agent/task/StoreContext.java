package io.cairn.agent.task;

import io.cairn.agent.task.exchange.KeyAddress;
import io.cairn.api.BadRecordPolicy;
import io.cairn.api.CheckFinding;
import io.cairn.api.DeadLetter;
import io.cairn.api.EventClock;
import io.cairn.api.EventTime;
import io.cairn.api.InputSplit;
import io.cairn.api.InputTimestamps;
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
import io.cairn.storage.state.KeyedStateStore;
import io.cairn.storage.state.value.IncompatibleStateException;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.LongSupplier;

/**
 * The context that user code receives when it is opened. It describes the task. {@link
 * StateDeclarations} creates the code's states, and {@link TaskClocks} its timers.
 */
public final class StoreContext implements KeyedContext {
  private final TaskIdentity identity;
  private final KeyedStateStore store;
  private final Map<String, String> hadoopSettings;
  private final TaskMetrics metrics;
  private final Findings findings;
  private final TaskParameters parameters;
  private final RecordTimestamp recordTimestamp = new RecordTimestamp();
  private final StateDeclarations states;
  private final TaskClocks clocks;
  private long wallMillis;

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
    this.clocks = new TaskClocks(identity, store);
    this.parameters =
        new TaskParameters(identity, store, () -> clocks.openEventTimers().nextAtMillis());
    this.states = new StateDeclarations(identity, store, findings, parameters);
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

  /** Returns the states that the code has declared. */
  public StateDeclarations states() {
    return states;
  }

  /** Returns the clocks and timers that the code has asked for. */
  public TaskClocks clocks() {
    return clocks;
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
    states.seal();
    clocks.seal();
  }

  @Override
  public <V> ValueState<V> value(String name, Serializer<V> serializer) {
    return states.value(name, serializer);
  }

  @Override
  public <V> ListState<V> list(String name, Serializer<V> serializer) {
    return states.list(name, serializer);
  }

  @Override
  public <M, V> MapState<M, V> map(
      String name, Serializer<M> keySerializer, Serializer<V> serializer) {
    return states.map(name, keySerializer, serializer);
  }

  @Override
  public <M, V> SpanState<M, V> spans(
      String name, Serializer<M> keySerializer, Serializer<V> serializer) {
    return states.spans(name, keySerializer, serializer);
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
    return clocks.eventClock();
  }

  /** Returns the names of the stored keyed states that the code has not declared. */
  SortedSet<String> undeclaredStates() {
    SortedSet<String> undeclared = states.undeclaredKeyed();
    clocks.allTimers().forEach(of -> undeclared.removeIf(of::isOwn));
    return undeclared;
  }

  @Override
  public <V> OperatorState<V> operatorState(
      String name, Serializer<V> serializer, OperatorState.Redistribution sharing) {
    return states.operatorState(name, serializer, sharing);
  }

  @Override
  public TaskBlocks blocks(String name, String schema) {
    return states.blocks(name, schema);
  }

  @Override
  public Timers timers() {
    return clocks.openTimers().unnamed();
  }

  @Override
  public Timer timer(String name) {
    StateDeclarations.checkName(name);
    return clocks.openTimers().named(name);
  }

  @Override
  public Timer eventTimer(String name) {
    StateDeclarations.checkName(name);
    return clocks.openEventTimers().named(name);
  }

  @Override
  public Timers eventTimers() {
    return clocks.openEventTimers().unnamed();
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
    clocks.declareWindowLength(length);
  }

  @Override
  public int formatLevel() {
    return identity.spec().formatLevel();
  }

  @Override
  public Optional<BadRecordPolicy> badRecordPolicy() {
    return Optional.ofNullable(identity.spec().badRecords().get(operatorId()));
  }

  @Override
  public InputSplit inputSplit(String id) {
    return clocks.inputSplit(id);
  }

  @Override
  public Optional<InputTimestamps> inputTimestamps() {
    return clocks.inputTimestamps();
  }

  @Override
  public String clusterId() {
    return identity.spec().clusterId();
  }

  @Override
  public String jobName() {
    return identity.spec().jobName();
  }

  @Override
  public void requireNoEarlierOutput(EarlierOutput search) throws IOException {
    Optional<String> found = identity.spec().beginsName() ? search.find() : Optional.empty();
    if (found.isPresent()) {
      throw new IncompatibleStateException(
          ("%s; continue that job with 'cairn job restore OLD_BLOB_STORE --job %s', or repeat its"
                  + " output with --fresh")
              .formatted(found.get(), jobName()));
    }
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
}
