package io.cairn.coordinator.admin.commands;

import io.cairn.coordinator.state.rules.checkpoints.FrequentCheckpoints;
import io.cairn.coordinator.state.setting.JobSettings;
import io.cairn.coordinator.state.setting.Setting;
import java.util.Optional;

/** Warns of what frequent checkpoints cost on S3. The prices and counts are those of docs/s3.md. */
final class StoreBill {
  /** The price of one write in each second, for a month. */
  private static final double DOLLARS_PER_WRITE = 12.96;

  /** The segment of one agent, and the pending and the published metadata. */
  private static final int WRITES_WITH_METADATA = 3;

  /** A frequent checkpoint on S3 takes about this long, so a shorter interval costs no more. */
  private static final long SHORTEST_MILLIS = 40;

  private StoreBill() {}

  /** Returns a warning if the store is on S3, and the job takes more than a checkpoint a second. */
  static Optional<String> warning(String store, JobSettings policy) {
    long interval = policy.nominalIntervalMillis();
    long every =
        Math.max(SHORTEST_MILLIS, Math.max(interval, policy.get(Setting.MIN_PAUSE_MILLIS)));
    if (!store.matches("s3a?://.*") || interval == 0 || every >= 1_000) {
      return Optional.empty();
    }
    boolean frequent = FrequentCheckpoints.areSet(policy);
    double dollars = DOLLARS_PER_WRITE * (frequent ? 1 : WRITES_WITH_METADATA) * 1_000 / every;
    boolean goal = policy.get(Setting.COMMIT_GOAL_MILLIS) > 0;
    return Optional.of(
        ("a checkpoint every %d ms%s costs about $%d a month in requests at AWS's prices for S3,"
                + " and %s for each further agent; to pay less, raise %s or use HDFS")
            .formatted(
                every,
                goal ? ", as the commit goal may need," : "",
                Math.round(dollars / 10) * 10,
                frequent ? "as much" : "a third more",
                goal ? "commitGoalMillis" : "intervalMillis"));
  }
}
