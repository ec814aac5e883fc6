package io.cairn.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.cli.demo.JobJar;
import io.cairn.cli.wanted.JobSubmission;
import io.cairn.localcluster.JobHandle;
import io.cairn.servers.MemoryS3.Fault;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.example.Wallet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Counts the requests of a real cluster to S3, prints them, and compares them with the manual. */
@Tag("full")
class S3RequestsIT {
  private static final int PROBES_OF_AGENT_PER_MINUTE = 40;
  private static final Path PAGE = Path.of("../docs/s3.md");
  private static final List<String> KINDS = List.of("PUT", "LIST", "GET", "HEAD");
  private static final int RETAINED = 3;

  /** The cluster's checks of its owner file, by the manual. */
  private static final int MAX_IDLE_PER_MINUTE = 96 + 24;

  private final List<String> requests = new CopyOnWriteArrayList<>();
  private final List<String> rows = new ArrayList<>();
  @TempDir private Path directory;

  @Test
  void theManualGivesTheRequestsOfACheckpointAndOfASearch() throws Exception {
    try (ClusterOnS3 cluster = ClusterOnS3.start("s3-requests")) {
      JobHandle job =
          cluster.run(
              JobJar.of(PaddedNumbers.class, directory),
              JobSubmission.Policy.every(0).with("retained", RETAINED));
      // The first use of a store also tests its conditional writes.
      job.await("it has output", () -> job.takeCheckpoint() > 0 && hasOutput(cluster));
      long first = job.takeCheckpoint() + 1;
      long begun = System.nanoTime();
      cluster.s3().faults(this::note);
      job.set("intervalMillis", 1_000);
      job.awaitCompleted(first + 20);
      job.set("intervalMillis", 0);
      long last = job.takeCheckpoint();
      job.await("the leader has cleaned up", () -> isCleanedUp(cluster, last));
      countCheckpoints(first + 1);
      countIdle((System.nanoTime() - begun) / 60e9);
      countSearch(cluster);
      countFrequent(job);
    }
    rows.forEach(System.out::println);
    String page = Files.readString(PAGE);
    rows.forEach(row -> assertTrue(page.contains(row), PAGE + " lacks the row " + row));
  }

  @Test
  void aShortIntervalCostsAnIdleJobNoFurtherRequests() throws Exception {
    try (ClusterOnS3 cluster = ClusterOnS3.start("s3-idle")) {
      Path input = Files.createDirectory(directory.resolve("in"));
      Map<String, String> arguments =
          Map.of("input", "" + input, "output", "" + directory.resolve("out"));
      JobHandle job =
          JobHandle.submit(
              cluster.processes(),
              new JobSubmission(
                  JobJar.of(Wallet.class, directory),
                  Wallet.class.getName(),
                  "idle",
                  arguments,
                  JobSubmission.Policy.every(20)));
      job.await("it is idle", () -> job.info().toString().contains("idle, as it is now"));
      cluster.s3().faults(this::note);
      double often = idlePerSecond(job);
      job.set("intervalMillis", 10_000);
      double seldom = idlePerSecond(job);
      System.out.printf("requests in a second at 20 ms: %.2f, at 10 s: %.2f%n", often, seldom);
      assertTrue(often <= 1.2 * seldom, often + " and " + seldom + " requests in a second");
    }
  }

  /** Counts from one completion to another, so no checkpoint counts in part. */
  private double idlePerSecond(JobHandle job) throws InterruptedException {
    long first = job.lastCompleted() + 2;
    job.awaitCompleted(first);
    requests.clear();
    long begun = System.nanoTime();
    job.awaitCompleted(first + 3);
    return (requests.size() - with("/_owner").size()) / ((System.nanoTime() - begun) / 1e9);
  }

  private Fault note(String request) {
    String decoded = URLDecoder.decode(request, StandardCharsets.UTF_8);
    if (!decoded.matches("DELETE .*|POST \\?delete.*")) { // Deletions are free.
      requests.add(decoded.startsWith("GET ?") ? "LIST " + decoded.substring(4) : decoded);
    }
    return Fault.NONE;
  }

  private static boolean hasOutput(ClusterOnS3 cluster) {
    return cluster.s3().keys().stream().anyMatch(key -> key.startsWith("out/committed/"));
  }

  private boolean isCleanedUp(ClusterOnS3 cluster, long last) {
    List<String> keys = cluster.s3().keys();
    return keys.contains("store/jobs/1/checkpoints/" + last + "/_metadata")
        && keys.stream()
            .noneMatch(
                key ->
                    key.contains("pending")
                        || key.contains("/checkpoints/" + (last - RETAINED) + "/"));
  }

  /** Follows the files of one checkpoint from their upload to their deletion. */
  private void countCheckpoints(long id) {
    add("the metadata of a checkpoint", matching(".*/checkpoints/" + id + "(/.*)?"));
    add("a segment", with("/segments/" + id + "-"));
    String output = with("PUT out/pending/").get(2);
    add("a file of a file sink", with(output.substring(output.lastIndexOf('/'))));
    String mark = with("PUT out/_commits/").get(2).substring("PUT".length());
    add("the proof of its commit", matching(".*" + Pattern.quote(mark)));
    String known = ".*(/checkpoints/[0-9]+(/.*)?|/segments/.+seg|out/\\w+/[^&]+|/_owner)";
    assertEquals(List.of(), requests.stream().filter(one -> !one.matches(known)).toList());
  }

  private void countFrequent(JobHandle job) throws InterruptedException {
    job.set("intervalMillis", 100);
    long id = job.lastCompleted() + 10;
    job.awaitCompleted(id + 10 * RETAINED);
    add(
        "a frequent checkpoint, with one segment",
        matching(".*(/checkpoints/" + id + "(/.*)?|/segments/" + id + "-.*)"));
  }

  private void countIdle(double minutes) {
    double perMinute = with("/_owner").size() / minutes;
    System.out.printf("requests for the owner file: %.0f a minute%n", perMinute);
    assertEquals(List.of(), matching("(?!GET|HEAD).*/_owner"));
    assertTrue(
        perMinute < 1.25 * (MAX_IDLE_PER_MINUTE + PROBES_OF_AGENT_PER_MINUTE),
        perMinute + " a minute");
  }

  private void countSearch(ClusterOnS3 cluster) throws InterruptedException {
    requests.clear();
    var unused = cluster.processes().admin().deleteOrphans();
    requests.removeAll(with("/_owner"));
    List<String> jar = with("/jars/");
    add("a search, for each file whose checksums it verifies", with(firstSegmentRead()));
    add("a search, for each jar that it verifies", jar);
    requests.removeAll(jar);
    requests.removeAll(matching(".*seg"));
    List<String> ofJob = with("store/jobs/1");
    add("a search, for each job with " + RETAINED + " checkpoints", ofJob);
    requests.removeAll(ofJob);
    add("a search, once", requests);
  }

  private String firstSegmentRead() {
    return matching("GET .*seg").get(0).substring("GET".length());
  }

  private List<String> with(String text) {
    return requests.stream().filter(request -> request.contains(text)).toList();
  }

  private List<String> matching(String pattern) {
    return requests.stream().filter(request -> request.matches(pattern)).toList();
  }

  private void add(String what, List<String> some) {
    assertEquals(List.of(), some.stream().filter(one -> !KINDS.contains(kind(one))).toList());
    Stream<String> counts =
        KINDS.stream()
            .map(kind -> "" + some.stream().filter(one -> kind(one).equals(kind)).count());
    rows.add("| " + what + " | " + counts.collect(Collectors.joining(" | ")) + " |");
  }

  private static String kind(String request) {
    return request.substring(0, request.indexOf(' '));
  }
}
