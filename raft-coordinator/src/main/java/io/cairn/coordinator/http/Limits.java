package io.cairn.coordinator.http;

import io.cairn.coordinator.replication.ReplicatedState;
import java.time.Duration;

/** The size and time limits of the HTTP interface. */
public final class Limits {
  /** The largest JSON body. The description of a job with 10,000 tasks is far smaller. */
  public static final int MAX_JSON_BYTES = 1 << 20;

  /**
   * The largest size of a request's path and headers together. Cairn uses no cookies, but a proxy
   * passes on those of its single sign-on. This is room for a dozen cookies of the largest size,
   * which is 4 KiB.
   */
  public static final int MAX_HEADER_BYTES = 64 << 10;

  /** The largest jar of a job, including its dependencies. */
  public static final long MAX_JAR_BYTES = 256L << 20;

  /**
   * The time within which a request that needs consensus is answered. The answer may be a timeout
   * error.
   */
  public static final Duration CONSENSUS = Duration.ofMillis(2900);

  /**
   * The time limit for requests whose duration depends on how much the blob store holds. It is only
   * a backstop, because the code that serves such requests has its own limits.
   */
  public static final Duration WORK = Duration.ofMinutes(30);

  /**
   * The number of threads that write uploaded jars to the blob store. A second pool of the same
   * size fetches jars from the blob stores of other clusters.
   */
  public static final int JAR_THREADS = 2;

  /**
   * The maximum number of concurrent jar uploads. Each upload keeps a file open in the blob store,
   * and HDFS buffers up to 5 MiB per open file.
   */
  public static final int JARS_COMING = 16;

  /**
   * An upload fails if fewer bytes than this arrive within {@link #JAR_SPEED_OVER}. That is 1
   * KiB/s.
   */
  public static final int LEAST_JAR_BYTES = 60 << 10;

  public static final Duration JAR_SPEED_OVER = Duration.ofSeconds(60);

  /** The maximum number of items that a list in an answer may have. */
  public static final int MAX_ROWS = 1000;

  private static final int PATIENCES = 3;

  /**
   * The most by which the time limit of a health check is extended on busy machines. Users should
   * have the result within 10 s, including the time that the CLI itself needs.
   */
  private static final Duration MOST_LONGER = Duration.ofSeconds(3);

  private Limits() {}

  /**
   * Returns {@link #CONSENSUS}, extended if the machines are so busy that elections take longer.
   */
  public static Duration consensus(ReplicatedState replica) {
    return CONSENSUS.plus(longer(replica));
  }

  /**
   * Returns the time limit of a health check. On busy machines it grows by at most {@link
   * #MOST_LONGER}, because a cluster that needs even longer to reach consensus is unhealthy anyway.
   */
  public static Duration judgement(ReplicatedState replica) {
    Duration longer = longer(replica);
    return CONSENSUS.plus(longer.compareTo(MOST_LONGER) < 0 ? longer : MOST_LONGER);
  }

  /**
   * Returns how much longer than usual an answer may take at present. The result is zero unless
   * delayed messages have raised the election timeout.
   */
  public static Duration longer(ReplicatedState replica) {
    return replica.lateness().extra().multipliedBy(PATIENCES);
  }
}
