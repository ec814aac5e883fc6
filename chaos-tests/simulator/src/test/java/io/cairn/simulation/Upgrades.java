package io.cairn.simulation;

import io.cairn.api.SinceLevel;
import io.cairn.coordinator.state.event.VersionEvent;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.UpgradeRequest;
import io.cairn.coordinator.state.setting.JobSettings;
import io.cairn.coordinator.state.setting.Setting;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The users who upgrade jobs to good and bad versions. */
final class Upgrades {
  /** No fault of coordinators delays a good version for so long. */
  private static final long PATIENT_MILLIS = 20_000;

  private final Cluster cluster;
  private final World world;
  private final People people;
  private int requests;

  Upgrades(Cluster cluster, People people) {
    this.cluster = cluster;
    this.world = cluster.world();
    this.people = people;
  }

  /** Somebody upgrades the job. The HTTP API holds the command back below its format level. */
  void touch(@Nullable JobState job) {
    if (job != null && cluster.ledger().state().members().format() >= SinceLevel.UPGRADES) {
      Version version = world.chance(0.5) ? Version.GOOD : any(world);
      // Where only coordinators fail, no task may fail after its upgrade is done.
      boolean late = version == Version.FAILS_SOON && cluster.faults().coordinatorsOnly;
      people.propose(request(job, late ? Version.GOOD : version));
    }
  }

  static Version any(World world) {
    return List.of(Version.values()).get(world.random.nextInt(Version.values().length));
  }

  /**
   * Returns a request that may also change the parallelism, and may replace the counters or the
   * sinks by new ones. The model cannot follow in-flight records into another graph, so a job with
   * unaligned checkpoints keeps its graph.
   */
  VersionEvent.UpgradeJob request(JobState job, Version version) {
    requests++;
    JobGraph graph = job.spec().graph();
    List<String> dropped = new ArrayList<>();
    if (job.policy().get(Setting.ALIGNMENT_TIMEOUT_MILLIS) == JobSettings.NEVER
        && !Graph.isApart(graph)) {
      if (world.chance(0.4)) {
        Graph other = new Graph(1 + world.random.nextInt(2), 1 + world.random.nextInt(3));
        graph = Operations.at(job.spec(), other).graph();
      }
      for (String operator : List.of("count", "write")) {
        if (world.chance(0.3)) {
          dropped.add(operator);
        }
      }
    }
    SortedMap<Setting, Long> settings = new TreeMap<>();
    if (world.chance(0.3)) {
      settings.put(Setting.RETAINED, 1L + world.random.nextInt(3));
    }
    boolean patient = !version.isBad() && !cluster.faults().hasAgentTrouble();
    long timeout = patient ? PATIENT_MILLIS : world.delay(1_500, 6_000);
    JobSpec spec = version.spec(job, requests, graph, dropped);
    return new VersionEvent.UpgradeJob(
        "upgrade-" + requests,
        job.id(),
        new UpgradeRequest(spec, dropped, settings, timeout, "ada"));
  }
}
