package io.cairn.benchmarks.ageing;

import io.cairn.benchmarks.report.Jcmd;
import io.cairn.localcluster.JobHandle;
import io.cairn.localcluster.LocalCluster;
import io.cairn.process.history.HistoryWriter;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Samples the processes, their disks and the blob store from the outside. It needs Linux. */
final class Probes {
  private static final double KIB = 1024;

  /** Tasks move between the agents, so what depends on their tasks is summed over both. */
  private static final String AGENTS = "a1 + a2";

  private final AgeingCluster cluster;
  private final LocalCluster processes;
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  Probes(AgeingCluster cluster) {
    this.cluster = cluster;
    this.processes = cluster.processes();
  }

  /** Samples what is cheap to read and changes from second to second. */
  void sampleFiles(Sample sample, List<JobHandle> running, JobHandle steady) throws IOException {
    for (String id : AgeingCluster.OLD_COORDINATORS) {
      files(sample, id, List.of(id));
    }
    files(sample, AGENTS, AgeingCluster.OLD_AGENTS);
    sample.put(Quantity.STORE_FILES, "running jobs", stored(running).entries);
    List<JobHandle> others = running.stream().filter(job -> job.id() != steady.id()).toList();
    sample.put(Quantity.STORE_BYTES, "other running jobs", stored(others).kib);
  }

  /** Returns the size of a job's files in the blob store. Any thread may call this method. */
  double storedKib(JobHandle job) throws IOException {
    return stored(List.of(job)).kib;
  }

  private Usage stored(List<JobHandle> owners) throws IOException {
    return Usage.of(
        owners.stream().map(job -> jobs().resolve(Long.toString(job.id()))).toList(), file -> true);
  }

  private void files(Sample sample, String owner, List<String> ids) throws IOException {
    double threads = 0;
    long open = 0;
    for (String id : ids) {
      threads += status(id, "Threads:");
      try (Stream<Path> descriptors = Files.list(proc(id).resolve("fd"))) {
        open += descriptors.count();
      }
    }
    sample.put(Quantity.THREADS, owner, threads);
    sample.put(Quantity.OPEN_FILES, owner, (double) open);
    List<Path> data = ids.stream().map(processes::dataDir).toList();
    Usage disk = Usage.of(data, file -> !isHistory(file) && !isAudit(file) && !isRaftLog(file));
    sample.put(Quantity.DISK_FILES, owner, disk.entries);
    sample.put(Quantity.DISK_BYTES, owner, disk.kib);
  }

  /** Samples all else. The classes on each heap go to a file that is named after the round. */
  void sampleRest(Sample sample, List<JobHandle> running, int round)
      throws IOException, InterruptedException {
    for (String id : AgeingCluster.OLD_COORDINATORS) {
      List<String> metrics = process(sample, id, processes.adminAddress(id).toString(), round);
      sample.put(Quantity.COORDINATOR_NATIVE, id, nativeKib(id));
      sample.put(Quantity.COORDINATOR_SERIES, id, metrics.size());
      sample.put(
          Quantity.RAFT_SNAPSHOT, id, number(metrics, "cairn_raft_snapshot_size_bytes ", 1) / KIB);
      List<Path> data = List.of(processes.dataDir(id));
      sample.put(Quantity.RAFT_LOG, id, Usage.of(data, this::isRaftLog).kib);
      sample.put(Quantity.AUDIT_LOG, id, Usage.of(data, Probes::isAudit).kib);
    }
    int series = 0;
    for (String id : AgeingCluster.OLD_AGENTS) {
      String ready = processes.child(id).readyLine().orElseThrow();
      series += process(sample, id, ready.replaceFirst(".* metrics=(\\S+).*", "$1"), round).size();
      sample.put(Quantity.AGENT_NATIVE, id, nativeKib(id));
    }
    sample.put(Quantity.AGENT_SERIES, AGENTS, series);
    store(sample, running);
  }

  /** Samples one process, and returns its metrics. */
  private List<String> process(Sample sample, String id, String metricsAddress, int round)
      throws IOException, InterruptedException {
    var unused = metrics(metricsAddress); // The first request allocates buffers, which then stay.
    // The histogram follows a full collection, which also unloads classes.
    List<String> histogram = Jcmd.run(processes.child(id).pid(), "GC.class_histogram");
    Files.write(cluster.directory("heaps").resolve(id + "-" + round + ".txt"), histogram);
    Quantity heap = id.equals(AgeingCluster.LEADER) ? Quantity.LEADER_HEAP : Quantity.HEAP;
    sample.put(heap, id, number(histogram, "Total", 2) / KIB);
    List<String> metrics = metrics(metricsAddress);
    String metaspace = "jvm_memory_used_bytes{area=\"nonheap\",id=\"Metaspace\"}";
    sample.put(Quantity.METASPACE, id, number(metrics, metaspace, 1) / KIB);
    sample.put(
        Quantity.HISTORY, id, Usage.of(List.of(processes.dataDir(id)), Probes::isHistory).kib);
    return metrics;
  }

  /** Returns the resident memory that is neither the Java heap nor a mapped file. */
  private double nativeKib(String id) throws IOException {
    return status(id, "RssAnon:") - cluster.heapMebibytes() * KIB;
  }

  private double status(String id, String field) throws IOException {
    return number(Files.readAllLines(proc(id).resolve("status")), field, 1);
  }

  private Path proc(String id) {
    return Path.of("/proc", Long.toString(processes.child(id).pid()));
  }

  private Path jobs() {
    return Path.of(URI.create(processes.store())).resolve("jobs");
  }

  private boolean isRaftLog(Path file) {
    return AgeingCluster.OLD_COORDINATORS.stream()
        .anyMatch(id -> file.startsWith(processes.dataDir(id).resolve("raft/log")));
  }

  private static boolean isHistory(Path file) {
    return String.valueOf(file.getFileName()).startsWith(HistoryWriter.FILE_NAME);
  }

  private static boolean isAudit(Path file) {
    return String.valueOf(file.getFileName()).startsWith("audit.jsonl");
  }

  private void store(Sample sample, List<JobHandle> running) throws IOException {
    Path jobs = jobs();
    List<Path> ended;
    try (Stream<Path> all = Files.list(jobs)) {
      ended = new ArrayList<>(all.toList());
    }
    running.forEach(job -> ended.remove(jobs.resolve(Long.toString(job.id()))));
    Usage ofEnded = Usage.of(ended, file -> true);
    sample.put(Quantity.ENDED_FILES, "", ofEnded.entries);
    sample.put(Quantity.ENDED_BYTES, "", ofEnded.kib / ended.size());
    Path jars = jobs.resolveSibling("jars");
    Predicate<Path> isJar = file -> file.startsWith(jars) && file.toString().endsWith(".jar");
    sample.put(Quantity.JARS, "", Usage.of(List.of(jars), isJar).entries);
    List<Path> root = List.of(Path.of(URI.create(processes.store())));
    Usage rest = Usage.of(root, file -> !file.startsWith(jobs) && !isJar.test(file));
    sample.put(Quantity.STORE_FILES, "all else", rest.entries);
    sample.put(Quantity.STORE_BYTES, "all else", rest.kib);
  }

  private List<String> metrics(String address) throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://" + address + "/metrics"))
            .timeout(AgeingCluster.BOUND)
            .build();
    String text = http.send(request, HttpResponse.BodyHandlers.ofString()).body();
    return text.lines().filter(line -> !line.startsWith("#")).toList();
  }

  /** Returns a word of the first line with this beginning. The words are counted from 0. */
  private static double number(List<String> lines, String beginning, int word) throws IOException {
    String line =
        lines.stream()
            .filter(each -> each.startsWith(beginning))
            .findFirst()
            .orElseThrow(() -> new IOException("no line begins with " + beginning));
    return Double.parseDouble(line.split("\\s+", -1)[word]);
  }

  /** Counts files and directories while other processes create and delete them. */
  private static final class Usage extends SimpleFileVisitor<Path> {
    private final Predicate<Path> counts;

    /** The files that were seen. Local snapshots are hard links, which take no further space. */
    private final Set<Object> seen = new HashSet<>();

    private int entries;
    private double kib;

    private Usage(Predicate<Path> counts) {
      this.counts = counts;
    }

    static Usage of(List<Path> roots, Predicate<Path> counts) throws IOException {
      Usage usage = new Usage(counts);
      for (Path root : roots) {
        Files.walkFileTree(root, usage);
      }
      return usage;
    }

    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
      if (counts.test(file)) {
        entries++;
        kib += seen.add(attributes.fileKey()) ? attributes.size() / KIB : 0;
      }
      return FileVisitResult.CONTINUE;
    }

    @Override
    public FileVisitResult visitFileFailed(Path file, IOException e) throws IOException {
      return e instanceof NoSuchFileException
          ? FileVisitResult.CONTINUE
          : super.visitFileFailed(file, e);
    }

    @Override
    public FileVisitResult postVisitDirectory(Path directory, @Nullable IOException e) {
      entries += counts.test(directory) ? 1 : 0;
      return FileVisitResult.CONTINUE;
    }
  }
}
