package io.cairn.api;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The operators and edges that a {@link JobBuilder} has collected so far. This class checks each
 * addition. In the end, the builder turns the draft into a {@link JobPlan}. Each operator is listed
 * after the operators that feed it. Edges are listed in the order of their receiving operators.
 */
final class JobGraphDraft {
  private static final Pattern ID = Pattern.compile("[a-z0-9][a-z0-9_-]{0,63}");

  private final List<Added> operators = new ArrayList<>();
  private final List<EdgeDraft<?>> edges = new ArrayList<>();
  private int tasks;

  /**
   * An operator as it was added.
   *
   * @param readsTimestamps whether the operator's code needs timestamps that cannot be extracted
   *     from the records, and must therefore be sent along with them
   * @param emitsTimestamps whether the operator's results inherit the timestamps of its input
   *     records
   */
  record Added(
      OperatorDescription description,
      OperatorCode code,
      boolean readsTimestamps,
      boolean emitsTimestamps) {}

  /** A stream that an operator reads, and how the operator's code receives its records. */
  record Input<T>(Stream<T> stream, JobPlan.Entry<T> entry) {
    static <T> Input<T> only(Stream<T> stream) {
      return new Input<>(stream, JobPlan.Entry.only());
    }

    private boolean isBroadcast() {
      return stream.partitioning().filter(Partitioning.BROADCAST::equals).isPresent();
    }
  }

  JobGraphDraft copy() {
    JobGraphDraft copy = new JobGraphDraft();
    copy.operators.addAll(operators);
    copy.edges.addAll(edges);
    copy.tasks = tasks;
    return copy;
  }

  List<Added> operators() {
    return operators;
  }

  List<EdgeDraft<?>> edges() {
    return edges;
  }

  /** Returns the index of the operator with this id, or -1 if there is none. */
  int indexOf(String id) {
    for (int index = 0; index < operators.size(); index++) {
      if (operators.get(index).description().id().equals(id)) {
        return index;
      }
    }
    return -1;
  }

  Added operator(String id) {
    int index = indexOf(id);
    check(index >= 0, "'" + id + "' is not an operator of this job");
    return operators.get(index);
  }

  /**
   * Adds an operator, and an edge from each upstream output that it reads. An input that is a union
   * gets several edges. A source has no inputs.
   */
  void add(
      OperatorDescription operator, OperatorCode code, List<Input<?>> inputs, TimestampUse use) {
    String id = operator.id();
    int parallelism = operator.parallelism();
    check(
        ID.matcher(id).matches(),
        "operator id '" + id + "': use 1 to 64 of a-z 0-9 _ - and begin with a letter or a digit");
    check(indexOf(id) < 0, "operator id '" + id + "' is given twice");
    check(parallelism >= 1, "operator '" + id + "': parallelism " + parallelism + " is below 1");
    check(
        parallelism <= JobPlan.MAX_TASKS - tasks,
        "operator '%s': adding its %d tasks to the existing %d exceeds the limit of %d per job"
            .formatted(id, parallelism, tasks, JobPlan.MAX_TASKS));
    tasks += parallelism;
    List<Input<?>> timed = inputs.stream().filter(input -> !input.isBroadcast()).toList();
    boolean reads = use.reads() && timed.stream().anyMatch(input -> input.stream().at().isEmpty());
    boolean emits =
        use.passesOn()
            && (use.reads() || timed.stream().allMatch(input -> input.stream().hasTimestamps()));
    operators.add(new Added(operator, code, reads, emits));
    inputs.forEach(input -> link(input, operator));
  }

  private <T> void link(Input<T> input, OperatorDescription to) {
    for (Origin<T> origin : input.stream().origins()) {
      OperatorDescription from = operator(origin.operator()).description();
      boolean equal = from.parallelism() == to.parallelism();
      Partitioning partitioning =
          input.stream()
              .partitioning()
              .orElse(equal ? Partitioning.FORWARD : Partitioning.REBALANCE);
      check(
          partitioning != Partitioning.FORWARD || equal,
          ("forward from '%s' with parallelism %d to '%s' with %d: make them equal or use"
                  + " rebalance()")
              .formatted(from.id(), from.parallelism(), to.id(), to.parallelism()));
      edges.add(
          new EdgeDraft<>(
              indexOf(from.id()),
              operators.size() - 1,
              partitioning,
              input.stream(),
              origin,
              input.entry()));
    }
  }

  /**
   * Returns the indexes of the operators that need the timestamp of each record, either for their
   * own use or to pass it on downstream. All other operators are spared the cost of timestamps.
   */
  Set<Integer> needingTimestamps() {
    Set<Integer> needing = new HashSet<>();
    for (int index = 0; index < operators.size(); index++) {
      if (operators.get(index).readsTimestamps()) {
        needing.add(index);
      }
    }
    for (int index = edges.size() - 1; index >= 0; index--) {
      EdgeDraft<?> edge = edges.get(index);
      if (needing.contains(edge.to())
          && !edge.isBroadcast()
          && edge.origin().needsOperatorsTimestamp()
          && operators.get(edge.from()).emitsTimestamps()) {
        needing.add(edge.from());
      }
    }
    return needing;
  }

  static void check(boolean holds, String otherwise) {
    if (!holds) {
      throw new JobDefinitionException(otherwise);
    }
  }
}
