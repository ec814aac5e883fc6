package io.cairn.api;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Collects and checks the event time settings of a job's sources, for a {@link JobBuilder}. */
final class SourceTimes {
  private final Map<String, EventTime<?>> bySource = new HashMap<>();
  private final boolean allowsFuture;
  private final boolean rewinds;

  /**
   * Reads the job arguments about watermarks. They apply to every source, so that they can be set
   * without changing the job's code.
   */
  SourceTimes(JobArguments arguments) {
    String future = arguments.text(Watermarks.FUTURE_ARGUMENT, "");
    if (!future.isEmpty() && !future.equals("allow")) {
      throw new JobDefinitionException(
          "argument '%s': '%s' is unknown; write 'allow', or leave it out"
              .formatted(Watermarks.FUTURE_ARGUMENT, future));
    }
    this.allowsFuture = !future.isEmpty();
    this.rewinds = arguments.bool(Watermarks.REWIND_ARGUMENT, false);
    if (allowsFuture && rewinds) {
      throw new JobDefinitionException(
          "arguments '%s' and '%s' contradict each other; give one of them"
              .formatted(Watermarks.FUTURE_ARGUMENT, Watermarks.REWIND_ARGUMENT));
    }
  }

  <T> void add(String source, EventTime<T> time) {
    Watermarks watermarks =
        allowsFuture ? time.watermarks().allowFutureTimestamps() : time.watermarks();
    EventTime<T> whole = new EventTime<>(time.millisOf(), watermarks, Optional.empty(), rewinds);
    if (bySource.putIfAbsent(source, whole) != null) {
      throw new JobDefinitionException(
          "source '"
              + source
              + "': withWatermarks is called twice; keep the stream that it returns");
    }
  }

  /**
   * Sets the side output for a source's future records, whose timestamps exceed the limit on how
   * far they may be ahead of the wall clock. By default, Cairn may lift that limit automatically.
   * It never does so for a source with this side output, because such a job treats future
   * timestamps as errors.
   */
  // The cast is safe: the settings and the side output belong to the stream of the same source.
  @SuppressWarnings("unchecked")
  <T> void futureRecordsTo(Origin<T> origin, SideOutput<T> output) {
    EventTime<T> time = (EventTime<T>) bySource.get(origin.operator());
    if (time == null || !origin.side().isEmpty()) {
      throw new JobDefinitionException(
          "futureRecordsTo after '%s': call it on the stream of a source, after withWatermarks"
              .formatted(origin.operator()));
    }
    Watermarks firm = time.watermarks().withLimit(time.watermarks().maxAheadMillis());
    bySource.put(
        origin.operator(), new EventTime<>(time.millisOf(), firm, Optional.of(output), rewinds));
  }

  Optional<EventTime<?>> of(String source) {
    return Optional.ofNullable(bySource.get(source));
  }

  boolean isEmpty() {
    return bySource.isEmpty();
  }

  long greatestLatenessMillis() {
    return bySource.values().stream().mapToLong(EventTime::latenessMillis).max().orElse(0);
  }

  /**
   * Rejects two configurations that would otherwise misbehave silently. The first is an operator
   * whose sources disagree on {@link Watermarks#followClockWhenIdle}. The second is a side output
   * for future records that no operator reads, because those records would be lost.
   */
  static void check(JobPlan plan) {
    for (int node = 0; node < plan.nodes().size(); node++) {
      if (plan.nodes().get(node).traits().isTimed()) {
        checkIdleChoice(plan.nodes().get(node), plan.timedSourcesOf(node));
      }
      checkFutureRecordsAreRead(plan, node);
    }
  }

  private static void checkIdleChoice(JobPlan.Node reader, List<JobPlan.Node> sources) {
    Map<Boolean, String> byChoice = new HashMap<>();
    for (JobPlan.Node source : sources) {
      byChoice.put(source.traits().time().orElseThrow().watermarks().waitsWhenIdle(), source.id());
    }
    if (byChoice.size() > 1) {
      throw new JobDefinitionException(
          ("operator '%s' reads source '%s', which waits when idle, and source '%s', which follows"
                  + " the clock; call followClockWhenIdle for both or for neither")
              .formatted(reader.id(), byChoice.get(true), byChoice.get(false)));
    }
  }

  private static void checkFutureRecordsAreRead(JobPlan plan, int node) {
    JobPlan.Node source = plan.nodes().get(node);
    Optional<String> side =
        source.traits().time().flatMap(time -> time.futureRecordsTo().map(SideOutput::id));
    if (side.isPresent()
        && plan.edges().stream()
            .noneMatch(edge -> edge.from() == node && edge.side().equals(side.get()))) {
      throw new JobDefinitionException(
          "source '%s' sends future records to side output '%s', which nothing reads; add a sink"
              .formatted(source.id(), side.get()));
    }
  }
}
