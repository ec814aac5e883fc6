package io.cairn.trial;

import io.cairn.api.JobPlan;
import io.cairn.api.KeyBy;
import io.cairn.api.OperatorCode;
import io.cairn.api.Serializer;
import io.cairn.api.TaskContext;
import java.util.Optional;

/** A probe that wraps the serializers of a job's edges, keys and states. */
abstract class SerializerProbe implements Probe {

  /**
   * One use of a serializer.
   *
   * @param name says what is serialized, for example "state 'sum' of operator 'totals'"
   * @param isKey whether equal values must give equal bytes
   */
  record Site(String name, boolean isKey) {}

  /** Returns the serializer that the job uses in place of its own. It must keep the schema. */
  abstract <T> Serializer<T> wrap(Site site, Serializer<T> serializer);

  /**
   * Returns whether the probe leaves all bytes as they are. It then sees the keys only where the
   * receiver computes them. The key function of an edge is also tried on made-up records, which a
   * probe must not judge.
   */
  boolean onlyWatches() {
    return false;
  }

  @Override
  public final JobPlan plan(JobPlan plan) {
    return new JobPlan(
        plan.nodes().stream().map(this::wrapped).toList(),
        plan.edges().stream().<JobPlan.Edge<?>>map(edge -> wrapped(plan, edge)).toList(),
        plan.keyGroups(),
        plan.recordsNeverChange());
  }

  private JobPlan.Node wrapped(JobPlan.Node node) {
    OperatorCode code =
        node.code() instanceof OperatorCode.OfKeyed<?, ?, ?> keyed
            ? wrapped(node.id(), keyed)
            : node.code();
    return new JobPlan.Node(node.id(), node.kind(), node.parallelism(), code, node.traits());
  }

  private <K, T, R> OperatorCode wrapped(String operator, OperatorCode.OfKeyed<K, T, R> keyed) {
    return new OperatorCode.OfKeyed<K, T, R>(keyed.code(), wrapped(operator, keyed.keyBy()));
  }

  private <T, K> KeyBy<T, K> wrapped(String operator, KeyBy<T, K> keyBy) {
    Site site = new Site("the keys of operator '%s'".formatted(operator), true);
    return new KeyBy<>(keyBy.selector(), wrap(site, keyBy.serializer()));
  }

  private <T> JobPlan.Edge<T> wrapped(JobPlan plan, JobPlan.Edge<T> edge) {
    JobPlan.Node receiver = plan.nodes().get(edge.to());
    // The key of any other receiver only chooses its task, and is never read back.
    boolean keyed = receiver.code() instanceof OperatorCode.OfKeyed<?, ?, ?> && !onlyWatches();
    return with(
        edge,
        wrap(siteOf(plan, edge), edge.serializer()),
        edge.keyBy().map(keyBy -> keyed ? wrapped(receiver.id(), keyBy) : keyBy));
  }

  /** Returns an edge with another serializer and another key. */
  static <T> JobPlan.Edge<T> with(
      JobPlan.Edge<T> edge, Serializer<T> serializer, Optional<KeyBy<T, ?>> keyBy) {
    return new JobPlan.Edge<>(
        edge.from(),
        edge.to(),
        edge.partitioning(),
        serializer,
        keyBy,
        edge.side(),
        edge.isChained(),
        edge.entry(),
        edge.step(),
        edge.timestamp());
  }

  static Site siteOf(JobPlan plan, JobPlan.Edge<?> edge) {
    String name =
        "the records from '%s' to '%s'"
            .formatted(plan.nodes().get(edge.from()).id(), plan.nodes().get(edge.to()).id());
    return new Site(name, false);
  }

  @Override
  public final void declaring(Task task, TaskContext context, String method, Object[] arguments) {
    // Each method that declares a state takes its name first. That of a map then takes two
    // serializers, of which the first is for the map's keys.
    for (int i = 1; i < arguments.length && !method.equals("ownsKey"); i++) {
      if (arguments[i] instanceof Serializer<?> serializer) {
        boolean isKey = i + 1 < arguments.length && arguments[i + 1] instanceof Serializer<?>;
        String name =
            "%sstate '%s' of operator '%s'"
                .formatted(isKey ? "the map keys in " : "", arguments[0], task.operator());
        arguments[i] = wrap(new Site(name, isKey), serializer);
      }
    }
  }
}
