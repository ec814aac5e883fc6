package io.cairn.coordinator.admin.commands;

import io.cairn.admin.answer.UsageInfo;
import io.cairn.coordinator.cluster.LeaderRoute;
import io.cairn.coordinator.http.Call;
import io.cairn.coordinator.http.Limits;
import io.cairn.coordinator.http.ProblemException;
import io.cairn.coordinator.http.Reply;
import io.cairn.coordinator.inspection.ClientQuestions;
import io.cairn.coordinator.leader.LiveProgress;
import io.cairn.coordinator.replication.ReplicatedState;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.Library;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.process.diagnostics.Diagnostic;
import io.cairn.storage.blob.BlobInfo;
import io.cairn.storage.blob.BlobStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * The HTTP route that measures each job's use of the blob store and of the agents' disks. It lists
 * the files themselves, so it also counts those that the log no longer knows.
 */
public final class StorageUsage {
  private final ReplicatedState replica;
  private final BlobStore store;
  private final AgentQuestions agents;
  private final LeaderRoute route;
  private final Executor lister;

  private record Stored(long checkpointBytes, long savepointBytes) {}

  /** Creates the route. The store may block {@code lister}, so nothing else should need that. */
  public StorageUsage(
      ReplicatedState replica,
      BlobStore store,
      LiveProgress live,
      LeaderRoute route,
      Executor lister) {
    this.replica = replica;
    this.store = store;
    this.agents = new AgentQuestions(live, lister);
    this.route = route;
    this.lister = lister;
  }

  /** Answers {@code GET /usage}. */
  public CompletableFuture<Reply> usage(Call call) {
    return route.workOnLeader(
        call,
        term -> {
          List<Placement> asked = AgentQuestions.registered(replica.state());
          return agents
              .ask(new ClientQuestions.AboutProcess(Diagnostic.DISK), asked, Diagnostic.Disk.class)
              .thenApplyAsync(disks -> Reply.ok(measure(asked, disks)), lister);
        });
  }

  private UsageInfo measure(List<Placement> asked, Map<String, Diagnostic.Disk> disks) {
    Map<String, Long> code = new HashMap<>();
    for (String directory : List.of("jars", Library.DIRECTORY)) {
      list(directory).forEach(file -> code.put(file.path(), size(file)));
    }
    Map<String, Stored> stored = new HashMap<>();
    list("jobs").stream()
        .filter(BlobInfo::directory)
        .forEach(job -> stored.put(job.name(), stored(job)));
    ClusterState state = replica.state();
    Set<String> ids = new TreeSet<>(stored.keySet());
    state.jobs().values().forEach(job -> ids.add(Long.toString(job.id().value())));
    List<UsageInfo.Disk> rows = new ArrayList<>();
    disks.forEach(
        (agent, disk) -> {
          ids.addAll(disk.jobs().keySet());
          rows.add(
              new UsageInfo.Disk(agent, sum(disk.jobs()), disk.otherBytes(), disk.freeBytes()));
        });
    List<UsageInfo.Job> jobs =
        ids.stream()
            .filter(id -> id.matches("[1-9][0-9]{0,17}"))
            .map(id -> job(state, id, stored.getOrDefault(id, new Stored(0, 0)), code, disks))
            .filter(job -> total(job) > 0 || !job.name().isEmpty())
            .sorted(Comparator.comparingLong(StorageUsage::total).reversed())
            .limit(Limits.MAX_ROWS)
            .toList();
    long ofJobs =
        stored.values().stream()
            .mapToLong(job -> job.checkpointBytes() + job.savepointBytes())
            .sum();
    return new UsageInfo(
        ofJobs + sum(code), sum(code), jobs, rows, AgentQuestions.missing(asked, disks.keySet()));
  }

  private static UsageInfo.Job job(
      ClusterState state,
      String id,
      Stored stored,
      Map<String, Long> code,
      Map<String, Diagnostic.Disk> disks) {
    long number = Long.parseLong(id);
    JobState job = state.job(new JobId(number));
    Set<String> jars = new HashSet<>();
    if (job != null) {
      for (JobSpec spec : job.specsInUse()) {
        jars.add("jars/" + spec.jarSha256() + ".jar");
        spec.libraries().forEach(library -> jars.add(library.path()));
      }
    }
    SortedMap<String, Long> onAgents = new TreeMap<>();
    disks.forEach((agent, disk) -> onAgents.put(agent, disk.jobs().getOrDefault(id, 0L)));
    onAgents.values().removeIf(bytes -> bytes == 0);
    return new UsageInfo.Job(
        number,
        job == null ? "" : job.spec().name(),
        stored.checkpointBytes(),
        stored.savepointBytes(),
        jars.stream().mapToLong(path -> code.getOrDefault(path, 0L)).sum(),
        onAgents);
  }

  private static long total(UsageInfo.Job job) {
    return job.checkpointBytes() + job.savepointBytes() + job.codeBytes() + job.allDiskBytes();
  }

  private static long sum(Map<String, Long> sizes) {
    return sizes.values().stream().mapToLong(Long::longValue).sum();
  }

  private Stored stored(BlobInfo job) {
    long checkpoints = 0;
    long savepoints = 0;
    for (BlobInfo entry : list(job.path())) {
      if (entry.name().equals("savepoints")) {
        savepoints += size(entry);
      } else {
        checkpoints += size(entry);
      }
    }
    return new Stored(checkpoints, savepoints);
  }

  private long size(BlobInfo entry) {
    return entry.directory()
        ? list(entry.path()).stream().mapToLong(this::size).sum()
        : entry.length();
  }

  private List<BlobInfo> list(String directory) {
    try {
      return store.list(directory);
    } catch (IOException e) {
      throw ProblemException.of(
          502, "blob-store", "cannot list " + directory + " in the blob store: " + e.getMessage());
    }
  }
}
