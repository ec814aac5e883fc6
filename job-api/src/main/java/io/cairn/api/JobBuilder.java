package io.cairn.api;

import static io.cairn.api.JobGraphDraft.check;

import io.cairn.api.JobGraphDraft.Added;
import io.cairn.api.JobGraphDraft.Input;
import io.cairn.api.bare.BareGraph;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Defines a job. A definition begins with a {@link #source}, and goes on with the methods of the
 * {@link Stream} that it returns:
 *
 * <pre>{@code
 * job.parallelism(2)
 *     .source("trips", kafka.source("trips", Messages.json(Trip.class)))
 *     .withWatermarks(Trip::started, ofMinutes(1))
 *     .filter(Trip::paid)
 *     .keyBy(Trip::station, String.class)
 *     .window(Windows.tumbling(ofHours(1)))
 *     .aggregate("hourly", count(), Departures::of, Departures.class)
 *     .sink("results", database.upsert(Departures.class, "departures", "station", "hour"));
 * }</pre>
 *
 * <p>Sources, sinks and operators that may have state take an <em>id</em>. Checkpoints store state
 * under that id, so it must be unique in the job and stay the same in later versions of the job. It
 * matches {@code [a-z0-9][a-z0-9_-]{0,63}}.
 *
 * <p>A mistake in the definition throws a {@link JobDefinitionException}, if possible from the call
 * that makes it. A builder is used by one thread, for one definition.
 */
public final class JobBuilder {
  /** The number of key groups if none is set. It bounds the parallelism of keyed operators. */
  public static final int DEFAULT_KEY_GROUPS = 128;

  /** The maximum number of key groups. Each stored key begins with its key group in two bytes. */
  public static final int MAX_KEY_GROUPS = 32_768;

  /** The maximum number of tasks in one job. The coordinators have the same limit. */
  public static final int MAX_TASKS = JobPlan.MAX_TASKS;

  private final JobGraphDraft graph = new JobGraphDraft();
  private final Set<String> fixed = new LinkedHashSet<>();
  private final SourceTimes times;
  private int keyGroups = DEFAULT_KEY_GROUPS;
  private int defaultParallelism = 1;
  private boolean separateThreads;
  private boolean recordsNeverChange;
  private @Nullable DeadLetterSink deadLetters;
  private @Nullable BareGraph bare;

  private record DeadLetterSink(OperatorDescription operator, OperatorCode code) {}

  /** Makes a builder for a test. To run a job's definition, use {@link JobDefinition#of}. */
  public JobBuilder() {
    this(JobArguments.none());
  }

  /**
   * Makes a builder that applies the runtime's own arguments, such as {@link
   * Watermarks#REWIND_ARGUMENT}, to the job.
   */
  JobBuilder(JobArguments arguments) {
    this.times = new SourceTimes(arguments);
  }

  /**
   * Sets the default parallelism: the number of tasks of each operator that is added from now on
   * without a parallelism of its own. It is 1 until this method is called.
   */
  public JobBuilder parallelism(int parallelism) {
    check(
        parallelism >= 1 && parallelism <= MAX_TASKS,
        "parallelism(" + parallelism + "): the value must be from 1 to " + MAX_TASKS);
    defaultParallelism = parallelism;
    return this;
  }

  /**
   * Sets the number of key groups of each keyed operator, which Flink calls the maximum
   * parallelism. Call it before the first operator is added. A job can never change this number,
   * because its state is divided by key group.
   *
   * @param count 1 to {@value #MAX_KEY_GROUPS}
   */
  public JobBuilder keyGroups(int count) {
    check(
        graph.operators().isEmpty(),
        "keyGroups(" + count + ") must be called before the first operator is added");
    check(
        count >= 1 && count <= MAX_KEY_GROUPS,
        "keyGroups(" + count + "): the value must be from 1 to " + MAX_KEY_GROUPS);
    keyGroups = count;
    return this;
  }

  /**
   * Switches operator chaining off, so that every task has a thread of its own. By default, an
   * operator whose only input is a forward edge runs in the thread of the operator before it. To
   * switch chaining off for just one operator, use {@link Stream#separateThread}.
   */
  public JobBuilder separateThreads() {
    separateThreads = true;
    return this;
  }

  /**
   * Declares that the job's code never changes a record that it has read or emitted. Within an
   * operator chain, records are then passed on without being copied. Without this declaration, a
   * record whose class is mutable is copied with its serializer. Flink calls this object reuse.
   */
  public JobBuilder recordsNeverChange() {
    recordsNeverChange = true;
    return this;
  }

  /**
   * Excludes operators from {@code cairn job rescale}, so that they keep the parallelism with which
   * the job is submitted. Use it for code that is correct only at that parallelism, such as a
   * source that cannot divide its input, or a sink that numbers its lines.
   */
  public JobBuilder keepParallelism(String... operatorIds) {
    fixed.addAll(List.of(operatorIds));
    return this;
  }

  /**
   * Adds the job's dead-letter sink, which has one task. It receives each of the following records
   * exactly once:
   *
   * <ul>
   *   <li>Records that a source cannot parse, and records that have no timestamp.
   *   <li>Records that come too late for a window or a join.
   *   <li>Records that fail {@link Stream#validate} or are given to {@link Output#reject}.
   *   <li>Records whose key is null.
   *   <li>Records that the destination of a Kafka, JDBC or Kafka Connect sink refuses. To receive
   *       these, the dead-letter sink must be a file sink, a JDBC sink or an exactly-once Kafka
   *       sink.
   * </ul>
   *
   * <p>A setting for a single source or window, such as {@link WindowedStream#lateTo}, takes
   * precedence over this sink. Every operator is connected to this sink, so the whole job becomes
   * one failover region.
   *
   * @param code makes the sink
   */
  public JobBuilder deadLetters(String id, Supplier<? extends Sink<DeadLetter>> code) {
    check(deadLetters == null, "deadLetters is called twice; a job has one dead-letter sink");
    deadLetters =
        new DeadLetterSink(
            new OperatorDescription(id, OperatorKind.SINK, 1), new OperatorCode.OfSink<>(code));
    return this;
  }

  /**
   * Adds a source with the default parallelism. The source's connector must know the type of its
   * records.
   *
   * @param code a supplier that implements {@link TypedInput}, as the suppliers of Cairn's
   *     connectors do
   */
  public <T> Stream<T> source(String id, Supplier<? extends Source<T>> code) {
    return source(id, defaultParallelism, code);
  }

  /**
   * Adds a source with the given parallelism. The source's connector must know the type of its
   * records.
   */
  @SuppressWarnings("unchecked") // a connector names the type of the records that it emits
  public <T> Stream<T> source(String id, int parallelism, Supplier<? extends Source<T>> code) {
    Optional<Serializer<T>> serializer =
        code instanceof TypedInput<?> typed
            ? ((TypedInput<T>) typed).recordSerializer()
            : Optional.empty();
    check(
        serializer.isPresent(),
        "source '"
            + id
            + "' does not know the type of its records; add their class as the last argument");
    return source(id, parallelism, code, serializer.orElseThrow());
  }

  /**
   * Adds a source.
   *
   * @param parallelism the number of tasks, at least 1
   * @param code makes one instance for each task
   * @param serializer the serializer of the records that the source emits
   */
  public <T> Stream<T> source(
      String id, int parallelism, Supplier<? extends Source<T>> code, Serializer<T> serializer) {
    graph.add(
        new OperatorDescription(id, OperatorKind.SOURCE, parallelism),
        new OperatorCode.OfSource<>(code),
        List.of(),
        TimestampUse.DROPS);
    return emittedBy(id, serializer);
  }

  /**
   * Does the same as {@link #source(String, int, Supplier, Serializer)} with a class instead of its
   * serializer.
   */
  public <T> Stream<T> source(
      String id, int parallelism, Supplier<? extends Source<T>> code, Class<T> type) {
    return source(id, parallelism, code, Serializers.of(type));
  }

  /**
   * Does the same as {@link #source(String, int, Supplier, Serializer)} with the job's default
   * parallelism.
   */
  public <T> Stream<T> source(
      String id, Supplier<? extends Source<T>> code, Serializer<T> serializer) {
    return source(id, defaultParallelism, code, serializer);
  }

  /**
   * Does the same as {@link #source(String, int, Supplier, Serializer)} with the default
   * parallelism, and a class instead of its serializer.
   */
  public <T> Stream<T> source(String id, Supplier<? extends Source<T>> code, Class<T> type) {
    return source(id, code, Serializers.of(type));
  }

  /**
   * Returns the graph to which a job of bare operators adds them. Such a job uses no other method
   * of this builder, except {@link #keyGroups}.
   */
  @Internal
  public BareGraph bareGraph() {
    if (bare == null) {
      bare = new BareGraph();
    }
    return bare;
  }

  /**
   * Returns the finished definition.
   *
   * @throws JobDefinitionException if the job has no source, or if no operator reads one of its
   *     sources
   */
  public JobDefinition build() {
    if (bare != null) {
      check(
          graph.operators().isEmpty() && deadLetters == null && fixed.isEmpty(),
          "a job of bare operators cannot have other operators");
      return new JobDefinition(bare.plan(keyGroups));
    }
    checkSourcesAreRead();
    JobGraphDraft whole = withDeadLetterSink();
    for (String id : fixed) {
      check(whole.indexOf(id) >= 0, "keepParallelism(\"" + id + "\"): there is no such operator");
    }
    List<JobPlan.Node> nodes = nodes(whole);
    Set<Integer> needing = whole.needingTimestamps();
    Set<Integer> byDefault = new HashSet<>();
    List<JobPlan.Edge<?>> edges = new ArrayList<>();
    for (EdgeDraft<?> draft : whole.edges()) {
      if (draft.isPartitionedByDefault()) {
        byDefault.add(edges.size());
      }
      boolean withTimestamps = needing.contains(draft.to()) && !draft.isBroadcast();
      edges.add(draft.finish(withTimestamps, !separateThreads, times.greatestLatenessMillis()));
    }
    JobPlan plan =
        new JobPlan(
            nodes,
            KeyOrder.keptIn(nodes, edges, byDefault, keyGroups),
            keyGroups,
            recordsNeverChange);
    SourceTimes.check(plan);
    return new JobDefinition(plan);
  }

  private void checkSourcesAreRead() {
    Set<Integer> read = new HashSet<>();
    graph.edges().forEach(edge -> read.add(edge.from()));
    check(!graph.operators().isEmpty(), "the job has no source");
    for (int index = 0; index < graph.operators().size(); index++) {
      OperatorDescription operator = graph.operators().get(index).description();
      check(
          operator.kind() != OperatorKind.SOURCE || read.contains(index),
          "source '" + operator.id() + "': nothing reads it; add a process or a sink");
    }
  }

  /** Returns the graph with the dead-letter sink as its last operator, if the job has one. */
  private JobGraphDraft withDeadLetterSink() {
    if (deadLetters == null) {
      return graph;
    }
    List<Origin<DeadLetter>> origins = new ArrayList<>();
    SideOutput<DeadLetter> side = DeadLetter.OUTPUT;
    for (Added added : graph.operators()) {
      String id = added.description().id();
      if (added.description().kind() != OperatorKind.SINK) {
        origins.add(
            Origin.of(id, side.id(), side.serializer(), false)
                .then(Step.Kind.INSPECTS, Step.mapping(letter -> letter.from(id))));
      }
    }
    JobGraphDraft whole = graph.copy();
    // Forward edges would tie the parallelism of the operators to that of this sink.
    Input<?> letters = Input.only(new Stream<>(this, origins).rebalance());
    whole.add(deadLetters.operator(), deadLetters.code(), List.of(letters), TimestampUse.DROPS);
    return whole;
  }

  private List<JobPlan.Node> nodes(JobGraphDraft whole) {
    Set<Integer> timed = withWatermarks();
    List<JobPlan.Node> nodes = new ArrayList<>();
    for (Added added : whole.operators()) {
      OperatorDescription operator = added.description();
      String id = operator.id();
      JobPlan.Traits traits =
          new JobPlan.Traits(fixed.contains(id), times.of(id), timed.contains(nodes.size()));
      nodes.add(
          new JobPlan.Node(id, operator.kind(), operator.parallelism(), added.code(), traits));
    }
    return nodes;
  }

  /** Returns the indexes of the operators that have a watermark. The dead-letter sink has none. */
  private Set<Integer> withWatermarks() {
    Set<Integer> timed = new HashSet<>();
    for (int node = 0; node < graph.operators().size() && !times.isEmpty(); node++) {
      String id = graph.operators().get(node).description().id();
      int reader = node;
      Set<Integer> before = new HashSet<>();
      graph.edges().stream()
          .filter(edge -> edge.to() == reader && !edge.isBroadcast())
          .forEach(edge -> before.add(edge.from()));
      boolean every = timed.containsAll(before);
      check(
          every || before.stream().noneMatch(timed::contains),
          "operator '"
              + id
              + "' reads streams with and without watermarks; call withWatermarks on the"
              + " stream of each source");
      if (times.of(id).isPresent() || (every && !before.isEmpty())) {
        timed.add(node);
      }
    }
    return timed;
  }

  int defaultParallelism() {
    return defaultParallelism;
  }

  /** Gives a source its watermarks. */
  void assignWatermarks(Origin<?> origin, EventTime<?> time) {
    String id = origin.operator();
    check(
        graph.operator(id).description().kind() == OperatorKind.SOURCE && origin.side().isEmpty(),
        "withWatermarks after '"
            + id
            + "': watermarks begin at a source, so call it on the source's stream");
    times.add(id, time);
  }

  /**
   * Makes a source send a record to a side output if the record's timestamp is far ahead of the
   * wall clock.
   */
  <T> void futureRecordsTo(Origin<T> origin, SideOutput<T> output) {
    times.futureRecordsTo(origin, output);
  }

  /** Adds an operator that reads one or two streams. */
  void add(
      OperatorDescription operator, OperatorCode code, List<Input<?>> inputs, TimestampUse use) {
    check(
        inputs.stream().allMatch(input -> input.stream().job() == this),
        "operator '" + operator.id() + "' reads streams of two jobs");
    check(
        operator.parallelism() <= keyGroups
            || inputs.stream().allMatch(input -> input.stream().keyBy().isEmpty()),
        "operator '%s': parallelism %d exceeds the %d key groups"
            .formatted(operator.id(), operator.parallelism(), keyGroups));
    graph.add(operator, code, inputs, use);
  }

  /** Returns the stream of the main output of an operator that has been added. */
  <R> Stream<R> emittedBy(String id, Serializer<R> serializer) {
    return new Stream<>(this, List.of(origin(id, "", serializer)));
  }

  <R> Origin<R> origin(String id, String side, Serializer<R> serializer) {
    return Origin.of(id, side, serializer, graph.operator(id).emitsTimestamps());
  }
}
