package io.cairn.cli.demo;

import io.cairn.cli.wanted.JobSubmission;
import io.cairn.examples.flights.FlightDelays;
import io.cairn.localcluster.LocalCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Submits the example job {@code flight-delays} for the commands {@code demo} and {@code dev}, with
 * parallelism 2 and a checkpoint every 2 s.
 */
public final class FlightDelaysJob {
  private static final long CHECKPOINT_INTERVAL_MILLIS = 2_000;
  private static final long CHECKPOINT_TIMEOUT_MILLIS = 600_000;
  private static final int RETAINED = 3;
  private static final long RESTART_DELAY_MILLIS = 200;

  /** The submission outlasts the elections and the slow answers of an overloaded machine. */
  public static final Duration SUBMISSION_BOUND = Duration.ofMinutes(10);

  private FlightDelaysJob() {}

  /** Returns the directory that the job's sink writes to. */
  static String output(LocalCluster cluster) {
    return cluster.store() + "/flight-delays-output";
  }

  /**
   * Submits the job with the given arguments, and adds the arguments for its input, output and
   * parallelism.
   *
   * @throws io.cairn.admin.AdminException if the cluster refuses the job or does not respond
   */
  public static void submit(LocalCluster cluster, Map<String, String> arguments, Path input)
      throws IOException, InterruptedException {
    Map<String, String> all = new LinkedHashMap<>(arguments);
    all.put("input", input.toUri().toString());
    all.put("output", output(cluster));
    all.put("parallelism", "2");
    JobSubmission submission =
        new JobSubmission(
            JobJar.of(FlightDelays.class, cluster.directory()),
            FlightDelays.class.getName(),
            FlightDelays.NAME,
            all,
            new JobSubmission.Policy(
                CHECKPOINT_INTERVAL_MILLIS,
                CHECKPOINT_TIMEOUT_MILLIS,
                RETAINED,
                RESTART_DELAY_MILLIS));
    submission.submit(cluster.admin().retryingFor(SUBMISSION_BOUND));
  }
}
