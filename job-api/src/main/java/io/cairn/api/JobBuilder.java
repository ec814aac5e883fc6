package io.cairn.api;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Collects the operators and edges of a job. Every problem is told at the call that makes it, by a
 * {@link JobDefinitionException}. For one thread, and for one definition.
 */
public final class JobBuilder {
  /** The number of key groups if none is set. It bounds the parallelism of keyed operators. */
  public static final int DEFAULT_KEY_GROUPS = 128;

  /** The most key groups: their number is written in two bytes before each key. */
  public static final int MAX_KEY_GROUPS = 32_768;

  /** The most tasks of one job, here as in the coordinators. */
  public static final int MAX_TASKS = 10_000;

  private static final Pattern ID = Pattern.compile("[a-z0-9][a-z0-9_-]{0,63}");

  /** An operator as it was added: what is said of it later is not in it. */
  private record Added(String id, OperatorKind kind, int parallelism, OperatorCode code) {}

  private final Map<String, Added> nodes = new LinkedHashMap<>();

  private final List<JobPlan.Edge<?>> ways = new ArrayList<>();

  /** The indexes of the edges whose partitioning the job has left open. */
  private final Set<Integer> byDefault = new HashSet<>();

  private int keyGroups = DEFAULT_KEY_GROUPS;
  private int tasks;
  private boolean allApart;
  private boolean recordsNeverChange;
  private final Set<String> fixed = new LinkedHashSet<>();
  private final SourceTimes times;

  /** For {@link JobDefinition#of} and for tests of a single definition. */
  public JobBuilder() {
    this(JobArguments.none());
  }

  /** The runtime's own arguments, such as {@link Watermarks#REWIND_ARGUMENT}, apply to the job. */
  JobBuilder(JobArguments arguments) {
    this.times = new SourceTimes(arguments);
  }

  /**
   * Sets the number of key groups of each keyed operator. Call it before the first operator; a job
   * keeps the number for ever, as its state is divided by it.
   *
   * @param count 1 to {@value #MAX_KEY_GROUPS}
   */
  public JobBuilder keyGroups(int count) {
    check(nodes.isEmpty(), "keyGroups(" + count + ") comes after the first operator");
    check(
        count >= 1 && count <= MAX_KEY_GROUPS,
        "keyGroups(" + count + "): give 1 to " + MAX_KEY_GROUPS);
    keyGroups = count;
    return this;
  }

  /**
   * Gives every operator a thread of its own. Otherwise one that reads a single operator, instance
   * by instance, shares its thread when both are on the same agent; {@link Stream#separateThread}
   * is for one operator.
   */
  public JobBuilder separateThreads() {
    allApart = true;
    return this;
  }

  /**
   * Promises that no operator changes a record that it has read or emitted. Then operators that
   * share a thread pass on the record itself, also where its type does not tell that it cannot
   * change; else the next one gets a copy, made by the serializer.
   */
  public JobBuilder recordsNeverChange() {
    recordsNeverChange = true;
    return this;
  }

  /**
   * These operators keep the parallelism with which the job is submitted, whatever {@code cairn job
   * rescale} gives to the others: for code that is right only alone, such as a source that cannot
   * divide what it reads, or a sink that numbers its lines.
   */
  public JobBuilder keepParallelism(String... operatorIds) {
    fixed.addAll(List.of(operatorIds));
    return this;
  }

  /**
   * Adds a source.
   *
   * @param id unique in the job, stable over its versions: {@code [a-z0-9][a-z0-9_-]{0,63}}
   * @param parallelism how many instances run, at least 1
   * @param code makes one instance for each task
   * @param serializer of the records that it emits
   */
  public <T> Stream<T> source(
      String id, int parallelism, Supplier<? extends Source<T>> code, Serializer<T> serializer) {
    add(id, OperatorKind.SOURCE, parallelism, new OperatorCode.OfSource<>(code));
    return new Stream<>(this, List.of(new Stream.Origin<>(id, serializer)), Optional.empty());
  }

  /**
   * The finished definition.
   *
   * @throws JobDefinitionException if there is no source or a source that nothing reads
   */
  public JobDefinition build() {
    Set<Integer> read = new HashSet<>();
    ways.forEach(way -> read.add(way.from()));
    List<Added> all = List.copyOf(nodes.values());
    boolean anySource = false;
    for (int i = 0; i < all.size(); i++) {
      if (all.get(i).kind() == OperatorKind.SOURCE) {
        anySource = true;
        check(
            read.contains(i),
            "source '" + all.get(i).id() + "': nothing reads it; add a process or a sink");
      }
    }
    check(anySource, "the job has no source");
    for (String id : fixed) {
      check(nodes.containsKey(id), "keepParallelism(\"" + id + "\"): there is no such operator");
    }
    List<JobPlan.Node> operators = whole(all);
    List<JobPlan.Edge<?>> edges = KeyOrder.keptIn(operators, wholeWays(), byDefault, keyGroups);
    JobPlan plan = new JobPlan(operators, edges, keyGroups, recordsNeverChange);
    SourceTimes.check(plan);
    return new JobDefinition(plan);
  }

  private List<JobPlan.Node> whole(List<Added> all) {
    Set<Integer> timed = timed(all);
    List<JobPlan.Node> whole = new ArrayList<>();
    for (int i = 0; i < all.size(); i++) {
      Added node = all.get(i);
      JobPlan.Traits traits =
          new JobPlan.Traits(fixed.contains(node.id()), times.of(node.id()), timed.contains(i));
      whole.add(new JobPlan.Node(node.id(), node.kind(), node.parallelism(), node.code(), traits));
    }
    return whole;
  }

  private List<JobPlan.Edge<?>> wholeWays() {
    long lateness = times.greatestLatenessMillis();
    return ways.stream().<JobPlan.Edge<?>>map(way -> whole(way, lateness)).toList();
  }

  private <T> JobPlan.Edge<T> whole(JobPlan.Edge<T> way, long latenessMillis) {
    return way.with(way.isChained() && !allApart, way.entry().later(latenessMillis));
  }

  /** The records of a source tell when they happened. */
  void time(Stream.Origin<?> origin, EventTime<?> time) {
    String id = origin.operator();
    Added from = nodes.get(id);
    check(
        from != null && from.kind() == OperatorKind.SOURCE && origin.side().isEmpty(),
        "timed after '" + id + "': say it of the stream of a source, where time begins");
    times.add(id, time);
  }

  /** The records of a source that are far ahead of the clock go to a side output. */
  <T> void futureRecordsTo(Stream.Origin<T> origin, SideOutput<T> output) {
    times.futureRecordsTo(origin, output);
  }

  /** The operators whose streams have a time. */
  private Set<Integer> timed(List<Added> all) {
    Set<Integer> timed = new HashSet<>();
    for (int node = 0; node < all.size() && !times.isEmpty(); node++) {
      String id = all.get(node).id();
      int reader = node;
      Set<Integer> before = new HashSet<>();
      ways.stream()
          .filter(way -> way.to() == reader && !way.isBroadcast())
          .forEach(way -> before.add(way.from()));
      boolean every = timed.containsAll(before);
      check(
          every || before.stream().noneMatch(timed::contains),
          "operator '" + id + "' reads streams with a time and without; say timed of each source");
      if (times.of(id).isPresent() || (every && !before.isEmpty())) {
        timed.add(node);
      }
    }
    return timed;
  }

  /** A stream that an operator reads, and how. */
  record Input<T>(Stream<T> stream, JobPlan.Entry<T> entry) {}

  /** Adds an operator that reads a stream. */
  <T> void add(Stream<T> input, OperatorDescription operator, OperatorCode code) {
    add(List.of(new Input<>(input, JobPlan.Entry.only())), operator, code);
  }

  /** Adds an operator that reads one stream or two. */
  void add(List<Input<?>> inputs, OperatorDescription operator, OperatorCode code) {
    check(
        operator.parallelism() <= keyGroups
            || inputs.stream().allMatch(input -> input.stream().keyBy().isEmpty()),
        "operator '%s': parallelism %d exceeds the %d key groups"
            .formatted(operator.id(), operator.parallelism(), keyGroups));
    add(operator.id(), operator.kind(), operator.parallelism(), code);
    inputs.forEach(input -> link(input, operator));
  }

  private <T> void link(Input<T> input, OperatorDescription to) {
    input.stream().origins().forEach(origin -> link(input, origin, to));
  }

  private <T> void link(Input<T> read, Stream.Origin<T> origin, OperatorDescription to) {
    Stream<T> input = read.stream();
    Added from = nodes.get(origin.operator());
    if (from == null) {
      throw new JobDefinitionException("'" + origin.operator() + "' is no operator of this job");
    }
    boolean equal = from.parallelism() == to.parallelism();
    Partitioning partitioning =
        input.partitioning().orElse(equal ? Partitioning.FORWARD : Partitioning.REBALANCE);
    check(
        partitioning != Partitioning.FORWARD || equal,
        "forward from '%s' with parallelism %d to '%s' with %d: make them equal or use rebalance()"
            .formatted(from.id(), from.parallelism(), to.id(), to.parallelism()));
    if (input.partitioning().isEmpty()) {
      byDefault.add(ways.size());
    }
    ways.add(
        new JobPlan.Edge<>(
            List.copyOf(nodes.keySet()).indexOf(from.id()),
            nodes.size() - 1, // the newest
            partitioning,
            origin.serializer(),
            input.keyBy(),
            origin.side(),
            !input.isApart(),
            read.entry()));
  }

  private void add(String id, OperatorKind kind, int parallelism, OperatorCode code) {
    check(
        ID.matcher(id).matches(),
        "operator id '" + id + "': use 1 to 64 of a-z 0-9 _ - and begin with a letter or a digit");
    check(!nodes.containsKey(id), "operator id '" + id + "' is given twice");
    check(parallelism >= 1, "operator '" + id + "': parallelism " + parallelism + " is below 1");
    check(
        parallelism <= MAX_TASKS - tasks,
        "operator '%s': %d tasks more than the %d before it are more than the %d of a job"
            .formatted(id, parallelism, tasks, MAX_TASKS));
    tasks += parallelism;
    nodes.put(id, new Added(id, kind, parallelism, code));
  }

  private static void check(boolean holds, String otherwise) {
    if (!holds) {
      throw new JobDefinitionException(otherwise);
    }
  }
}
