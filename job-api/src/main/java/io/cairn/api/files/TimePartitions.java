package io.cairn.api.files;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Says how a {@link TransactionalFileSink} divides its files into subdirectories by time. Hive,
 * Spark and Trino read these as the partition columns {@code dt} and {@code hr}. Instances are
 * immutable.
 *
 * <pre>{@code
 * new TransactionalFileSink<>(directory, Parquet.of(Order.class))
 *     .partitionBy(TimePartitions.hourly(), Order::placed)
 * }</pre>
 */
public final class TimePartitions {
  /** Hive and Spark read this value of a partition column as null. */
  private static final String NULL = "__HIVE_DEFAULT_PARTITION__";

  private final boolean hourly;
  private final ZoneId zone;

  private TimePartitions(boolean hourly, ZoneId zone) {
    this.hourly = hourly;
    this.zone = zone;
  }

  /** Returns partitions such as {@code dt=2027-01-31}, in UTC. */
  public static TimePartitions daily() {
    return new TimePartitions(false, ZoneOffset.UTC);
  }

  /** Returns partitions such as {@code dt=2027-01-31/hr=09}, in UTC. */
  public static TimePartitions hourly() {
    return new TimePartitions(true, ZoneOffset.UTC);
  }

  /** Returns the same partitions by the days and hours of another zone. */
  public TimePartitions in(ZoneId other) {
    return new TimePartitions(hourly, Objects.requireNonNull(other, "the zone is null"));
  }

  /** Returns the directory for a time, with a slash at its end. */
  String directoryOf(@Nullable Instant time) {
    if (time == null) {
      return "dt=" + NULL + (hourly ? "/hr=" + NULL + "/" : "/");
    }
    LocalDateTime local = LocalDateTime.ofInstant(time, zone);
    String day = "dt=" + local.toLocalDate() + "/";
    return hourly ? day + (local.getHour() < 10 ? "hr=0" : "hr=") + local.getHour() + "/" : day;
  }
}
