package io.cairn.chaos.workload;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.cairn.admin.AdminException;
import io.cairn.api.Job;
import io.cairn.chaos.Await;
import io.cairn.chaos.cluster.ChaosCluster;
import io.cairn.cli.admin.JobSubmission;
import io.cairn.cli.demo.JobJar;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * Represents a job in the cluster under test. This class submits, queries and controls the job
 * through the admin API. It retries a command if an injected fault interrupts it. This class is
 * thread-safe.
 */
public final class ChaosJob {
  /**
   * How long recovery may take after a fault is healed. An overloaded machine needs most of this
   * time.
   */
  public static final Duration BOUND = Duration.ofSeconds(150);

  /**
   * How many checkpoints a job retains. The number is high enough that a checkpoint is not deleted
   * while the harness is still reading it back from the store.
   */
  static final int RETAINED = 8;

  private static final int RESTART_DELAY_MILLIS = 200;
  private static final long TIMEOUT_MILLIS = 180_000;
  private static final int ROWS = 40;
  private static final Set<String> ENDED = Set.of("FINISHED", "FAILED", "CANCELLED");

  private final ChaosCluster cluster;
  private final String name;
  private final long id;

  private ChaosJob(ChaosCluster cluster, String name, long id) {
    this.cluster = cluster;
    this.name = name;
    this.id = id;
  }

  /** Submits a job and waits until it runs. This works even while coordinators are being killed. */
  static ChaosJob submit(
      WorkloadContext context,
      Class<? extends Job> code,
      String name,
      Map<String, String> arguments,
      long interval)
      throws IOException {
    Path scratch = Files.createDirectories(context.directory().resolve("jar-" + name));
    return submit(context, JobJar.of(code, scratch), code, name, arguments, interval);
  }

  /** Submits a job from a jar that also contains its libraries, and waits until it runs. */
  static ChaosJob submit(
      WorkloadContext context,
      Path jar,
      Class<? extends Job> code,
      String name,
      Map<String, String> arguments,
      long interval) {
    JobSubmission submission =
        new JobSubmission(
            jar,
            code.getName(),
            name,
            arguments,
            new JobSubmission.Policy(interval, TIMEOUT_MILLIS, RETAINED, RESTART_DELAY_MILLIS));
    long[] id = {0};
    Await.until(
        BOUND,
        () -> {
          try {
            id[0] = submission.send(context.cluster().admin()).path("jobId").asLong();
          } catch (AdminException e) {
            // An earlier try may have succeeded although its answer was lost.
            id[0] = context.cluster().admin().get("jobs/" + name).path("id").asLong();
          }
          return id[0] > 0;
        },
        () -> "the submission of " + name);
    ChaosJob job = new ChaosJob(context.cluster(), name, id[0]);
    job.awaitRunning();
    if (context.standbyCopies() > 0) {
      job.set(Map.of("standbyCopies", (long) context.standbyCopies()));
    }
    return job;
  }

  public String name() {
    return name;
  }

  public long id() {
    return id;
  }

  /** Returns the job's details from the admin API. */
  public JsonNode view() throws InterruptedException {
    return cluster.admin().get("jobs/" + id);
  }

  /** Returns the job's recent checkpoints, newest first. */
  public JsonNode checkpoints() throws InterruptedException {
    return cluster.admin().get("jobs/" + id + "/checkpoints?limit=" + ROWS).path("checkpoints");
  }

  /** Returns the details of one checkpoint, including its tasks. */
  public JsonNode checkpoint(long checkpoint) throws InterruptedException {
    return cluster.admin().get("jobs/" + id + "/checkpoints/" + checkpoint);
  }

  /** Triggers a checkpoint and returns its id. */
  public long trigger() {
    ObjectNode body = request();
    long[] checkpoint = {0};
    Await.until(
        BOUND,
        () -> {
          checkpoint[0] =
              cluster
                  .admin()
                  .post("jobs/" + id + "/checkpoints", body)
                  .path("checkpointId")
                  .asLong();
          return true;
        },
        () -> "a checkpoint of " + name);
    return checkpoint[0];
  }

  /**
   * Sets the alignment timeout to 0, so that every later checkpoint is unaligned and may contain
   * in-flight records.
   */
  void useUnalignedCheckpoints() {
    ObjectNode body = request().put("who", "test");
    body.putObject("settings").put("alignmentTimeoutMillis", 0);
    Await.until(
        BOUND,
        () -> cluster.admin().post("jobs/" + id + "/settings", body).has("changeId"),
        () -> name + " switches to unaligned checkpoints");
  }

  public boolean ended() throws InterruptedException {
    return ENDED.contains(view().path("state").asText());
  }

  public void awaitRunning() {
    String[] last = {""};
    Await.until(
        BOUND,
        () -> {
          last[0] = view().path("state").asText();
          return last[0].equals("RUNNING") || ENDED.contains(last[0]);
        },
        () -> name + " runs; it is " + last[0]);
  }

  /**
   * Waits until a checkpoint with an id above the given one has completed, or until the job has
   * finished.
   */
  public void awaitCompletedAbove(long checkpoint) {
    String[] last = {""};
    Await.until(
        BOUND,
        () -> {
          JsonNode view = view();
          last[0] = view.path("state").asText() + ", " + view.path("lastCompleted").asLong();
          return view.path("lastCompleted").asLong() > checkpoint
              || view.path("state").asText().equals("FINISHED");
        },
        () -> "%s completes a checkpoint above %d; it is %s".formatted(name, checkpoint, last[0]));
  }

  /** Changes settings of the job. */
  void set(Map<String, Long> settings) {
    ObjectNode body = request().put("who", "chaos");
    settings.forEach(body.putObject("settings")::put);
    Await.until(
        BOUND,
        () -> {
          JsonNode unused = cluster.admin().post("jobs/" + id + "/settings", body);
          return true;
        },
        () -> "an answer to new settings of " + name);
  }

  /**
   * Drains the job and waits until it has finished: the sources stop, and a last checkpoint commits
   * the remaining output.
   */
  void drain() {
    ObjectNode body = request().put("mode", "drain");
    Await.until(
        BOUND,
        () -> {
          JsonNode unused = cluster.admin().post("jobs/" + id + "/stop", body);
          return true;
        },
        () -> "an answer to the drain of " + name);
    awaitFinished();
  }

  void awaitFinished() {
    String[] last = {""};
    Await.until(
        BOUND,
        () -> {
          last[0] = view().path("state").asText() + " " + view().path("reason").asText();
          return view().path("state").asText().equals("FINISHED");
        },
        () -> name + " FINISHED; it is " + last[0] + "; dead: " + cluster.dead());
  }

  private static ObjectNode request() {
    return JsonNodeFactory.instance.objectNode().put("requestId", UUID.randomUUID().toString());
  }
}
