package io.cairn.coordinator.admin.commands;

import io.cairn.coordinator.state.setting.JobSettings;
import io.cairn.coordinator.state.setting.Setting;
import java.util.Optional;

/** Warns of what frequent checkpoints cost on S3. The prices and counts are those of docs/s3.md. */
final class StoreBill {
  /** The requests of a month at one checkpoint a second, with one segment for each. */
  private static final double DOLLARS_AT_ONE_SECOND = 60;

  /** A checkpoint on S3 takes about this long, so a shorter interval costs no more. */
  private static final long SHORTEST_MILLIS = 100;

  private StoreBill() {}

  /** Returns a warning if the store is on S3, and the job takes more than a checkpoint a second. */
  static Optional<String> warning(String store, JobSettings policy) {
    long interval = policy.nominalIntervalMillis();
    long every =
        Math.max(SHORTEST_MILLIS, Math.max(interval, policy.get(Setting.MIN_PAUSE_MILLIS)));
    if (!store.matches("s3a?://.*") || interval == 0 || every >= 1_000) {
      return Optional.empty();
    }
    boolean goal = policy.get(Setting.COMMIT_GOAL_MILLIS) > 0;
    return Optional.of(
        ("a checkpoint every %d ms%s costs about $%d a month in requests at AWS's prices for S3,"
                + " and a quarter more for each further agent; to pay less, raise %s or use HDFS")
            .formatted(
                every,
                goal ? ", as the commit goal may need," : "",
                Math.round(DOLLARS_AT_ONE_SECOND * 100 / every) * 10,
                goal ? "commitGoalMillis" : "intervalMillis"));
  }
}
