package io.cairn.coordinator.metrics;

import io.cairn.coordinator.state.member.Symptom;
import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.model.AgentStatus;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.rules.slots.Slots;
import io.cairn.process.metrics.Metrics;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The metrics of jobs and agents. They come from the replicated state, so all replicas export the
 * same values at the same log index. For each scrape, all of them are refreshed from the same
 * version of that state, while {@link Metrics} holds its lock.
 */
public final class JobMeters {
  /**
   * The maximum number of jobs that get their own metrics. Each such job adds about 20 time series.
   * Jobs that have not ended are chosen first, and newer jobs are preferred to older ones.
   */
  static final int MAX_JOBS = 200;

  private final Supplier<ClusterState> states;
  private final Map<JobMetric, MultiGauge> gauges = new LinkedHashMap<>();
  private final MultiGauge jobs;
  private final MultiGauge agents;
  private final MultiGauge excluded;
  private ClusterState state = ClusterState.empty();

  private JobMeters(Supplier<ClusterState> states, Metrics metrics) {
    this.states = states;
    MeterRegistry registry = metrics.registry();
    for (JobMetric metric : JobMetric.ALL) {
      gauges.put(
          metric, MultiGauge.builder(metric.meter()).description(metric.what()).register(registry));
    }
    jobs = MultiGauge.builder("cairn.jobs").description("Jobs by state").register(registry);
    agents = MultiGauge.builder("cairn.agents").description("Agents by state").register(registry);
    excluded =
        MultiGauge.builder("cairn.agent.exclusions")
            .description("Exclusions in force, by agent and symptom")
            .register(registry);
    // Prefer "cluster.slots". The older name "slots" is also the name under which each agent
    // reports its own slots, so a sum over all processes would count each slot more than once.
    for (String name : List.of("cluster.slots", "slots")) {
      metrics.gauge(name, "Slots of the REGISTERED agents", () -> slots(state));
    }
    metrics.gauge(
        "cluster.slots.wanted",
        "Slots that all jobs would take if the cluster had them",
        () ->
            state.jobs().entries().values().stream()
                .mapToInt(job -> Slots.wanted(state, job))
                .sum());
    metrics.gauge(
        "history.checkpoints",
        "Ended checkpoints in the checkpoint history",
        () -> state.history().size());
    metrics.gauge(
        "history.rows", "Per-task rows in the checkpoint history", () -> state.history().rows());
  }

  /** Registers the metrics. */
  public static void register(Metrics metrics, Supplier<ClusterState> states) {
    JobMeters meters = new JobMeters(states, metrics);
    metrics.source(meters::look);
  }

  private void look() {
    state = states.get();
    List<JobState> shown = shown(state);
    gauges.forEach(
        (metric, gauge) ->
            gauge.register(
                shown.stream()
                    .<MultiGauge.Row<?>>map(
                        job -> MultiGauge.Row.of(tags(job), metric.in(state, job)))
                    .toList(),
                true));
    Map<JobStatus, Integer> byJobStatus = new EnumMap<>(JobStatus.class);
    for (JobState job : state.jobs().values()) {
      byJobStatus.merge(job.status(), 1, Integer::sum);
    }
    jobs.register(rows(JobStatus.values(), byJobStatus), true);
    Map<AgentStatus, Integer> byAgentStatus = new EnumMap<>(AgentStatus.class);
    for (AgentState agent : state.agents().values()) {
      byAgentStatus.merge(
          agent.hasStopped() ? AgentStatus.STOPPED : agent.status(), 1, Integer::sum);
    }
    agents.register(rows(AgentStatus.values(), byAgentStatus), true);
    excluded.register(exclusions(), true);
  }

  private List<MultiGauge.Row<?>> exclusions() {
    List<MultiGauge.Row<?>> rows = new ArrayList<>();
    for (AgentState agent : state.agents().values()) {
      Map<Symptom, Integer> counts = new EnumMap<>(Symptom.class);
      agent.activeExclusions().forEach(one -> counts.merge(one.symptom(), 1, Integer::sum));
      counts.forEach(
          (symptom, count) ->
              rows.add(
                  MultiGauge.Row.of(
                      Tags.of("agent", agent.id().value(), "symptom", symptom.word()), count)));
    }
    return rows;
  }

  /**
   * Returns one gauge value for every status, so that a time series does not vanish when its count
   * is 0.
   */
  private static <E extends Enum<E>> List<MultiGauge.Row<?>> rows(E[] all, Map<E, Integer> counts) {
    List<MultiGauge.Row<?>> rows = new ArrayList<>();
    for (E each : all) {
      rows.add(MultiGauge.Row.of(Tags.of("state", each.name()), counts.getOrDefault(each, 0)));
    }
    return rows;
  }

  static List<JobState> shown(ClusterState state) {
    List<JobState> shown = new ArrayList<>();
    for (boolean ended : new boolean[] {false, true}) {
      for (JobState job : state.jobs().descendingValues()) {
        if (shown.size() < MAX_JOBS && job.status().isEnded() == ended) {
          shown.add(job);
        }
      }
    }
    return shown;
  }

  static Tags tags(JobState job) {
    return Tags.of("job", job.spec().name(), "job_id", Long.toString(job.id().value()));
  }

  private static double slots(ClusterState state) {
    long slots = 0;
    for (AgentState agent : state.agents().values()) {
      slots += agent.status() == AgentStatus.REGISTERED ? agent.slots() : 0;
    }
    return slots;
  }
}
