package io.cairn.cli.wanted;

import io.cairn.admin.AdminClient;
import io.cairn.admin.AdminException;
import io.cairn.admin.answer.GraphInfo;
import io.cairn.coordinator.state.value.Pools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds out what must change so that the cluster runs a wanted job. It uploads new jars, and lets
 * an agent run the code that defines the job's graph. It changes no job.
 */
public final class JobPlanning {

  private final AdminClient client;
  private final WantedJob wanted;
  private final @Nullable DeployedJob old;
  private final PlannedGraphs graphs;

  /** Plans against {@code old}, which is null if the cluster has no job of the wanted name. */
  public JobPlanning(AdminClient client, WantedJob wanted, @Nullable DeployedJob old) {
    this.client = client;
    this.wanted = wanted;
    this.old = old;
    this.graphs = new PlannedGraphs(client);
  }

  /**
   * Returns the change.
   *
   * @throws IOException if a jar cannot be read
   * @throws AdminException if the code does not define a job
   */
  public JobChange change(boolean dropsState) throws IOException, InterruptedException {
    JobVersion version = upload();
    Map<String, Integer> rescaled =
        wanted.namesParallelism() ? new HashMap<>() : graphs.rescaled(old, version.pool());
    rescaled.keySet().removeAll(wanted.operators().keySet());
    GraphInfo graph =
        new WantedParallelism(wanted.operators(), unreadParallelism(version), rescaled)
            .applyTo(graphs.of(version));
    SortedMap<String, Long> settings = new TreeMap<>(wanted.settings());
    return old == null
        ? JobChange.first(version, graph, settings)
        : JobChange.from(old, version, graph, settings, rescaled, dropsState);
  }

  private JobVersion upload() throws IOException, InterruptedException {
    Path jar = wanted.jar();
    if (jar != null) {
      if (!Files.isRegularFile(jar)) {
        throw new NoSuchFileException(jar + ": there is no such jar");
      }
      JobSubmission.requireReferences(jar, wanted.arguments());
    }
    LibraryJars libraries = LibraryJars.read(wanted.libraries().orElse(List.of()));
    JobVersion version =
        new JobVersion(
            jar == null
                ? Objects.requireNonNull(old).version().jarSha256()
                : LibraryJars.sha256(jar),
            wanted.entryClass(),
            old != null && wanted.libraries().isEmpty()
                ? old.version().libraries()
                : libraries.refs(),
            wanted.argumentsAfter(old == null ? Map.of() : old.version().arguments()),
            pool());
    if (old == null || !version.since(old.version()).isEmpty()) {
      JobSubmission.refusePlainPasswords(version.arguments());
    }
    // The files of a job that has ended may have been deleted.
    if (old == null || old.hasEnded() || !version.since(old.version()).isEmpty()) {
      Deployments.upload(client, jar, version.jarSha256(), libraries);
    }
    return version;
  }

  /** Returns the parallelism that the user has named, if the job's code does not read it. */
  private OptionalInt unreadParallelism(JobVersion version) throws InterruptedException {
    String named = version.arguments().getOrDefault(WantedJob.PARALLELISM, "");
    if (!wanted.namesParallelism() || !named.matches("[1-9][0-9]{0,4}")) {
      return OptionalInt.empty();
    }
    int value = Integer.parseInt(named);
    GraphInfo graph = graphs.of(version);
    try {
      GraphInfo other = graphs.of(version.with(WantedJob.PARALLELISM, Integer.toString(value + 1)));
      return other.equals(graph) ? OptionalInt.of(value) : OptionalInt.empty();
    } catch (AdminException e) {
      if (!e.isRefusal()) {
        throw e;
      }
      return OptionalInt.empty(); // Code that refuses the other value has read it.
    }
  }

  /** The default pool is named only to leave another one, because older releases know no pools. */
  private String pool() {
    String present = old == null ? "" : old.version().pool();
    if (wanted.pool().isEmpty()) {
      return present;
    }
    return present.isEmpty() ? Pools.stored(wanted.pool()) : wanted.pool();
  }
}
