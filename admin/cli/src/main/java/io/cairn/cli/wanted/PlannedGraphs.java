package io.cairn.cli.wanted;

import io.cairn.admin.AdminClient;
import io.cairn.admin.AdminException;
import io.cairn.admin.answer.GraphInfo;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The graphs that versions of a job define. An agent plans each version once. */
public final class PlannedGraphs {
  private final AdminClient client;
  private final Map<JobVersion, GraphInfo> graphs = new HashMap<>();

  public PlannedGraphs(AdminClient client) {
    this.client = client;
  }

  public GraphInfo of(JobVersion version) throws InterruptedException {
    GraphInfo graph = graphs.get(version);
    if (graph == null) {
      graph =
          Objects.requireNonNull(
              client.plan(version.code()).graph(), "a plan of a class has a graph");
      graphs.put(version, graph);
    }
    return graph;
  }

  /** Returns the operators that run with another parallelism than the old version defines. */
  public Map<String, Integer> rescaled(@Nullable DeployedJob old) throws InterruptedException {
    return rescaled(old, old == null ? "" : old.version().pool());
  }

  /** Plans the old version in the given pool, because the one that a job leaves may be gone. */
  Map<String, Integer> rescaled(@Nullable DeployedJob old, String pool)
      throws InterruptedException {
    if (old == null) {
      return new HashMap<>();
    }
    try {
      return WantedParallelism.rescaled(old.job().parallelism(), of(old.version().inPool(pool)));
    } catch (AdminException e) {
      if (!e.isRefusal()) {
        throw e;
      }
      // The old code is gone or no longer loads, which must not prevent its replacement.
      return old.job().parallelism();
    }
  }
}
