package io.cairn.coordinator.http;

import io.cairn.coordinator.replication.ReplicatedState;
import java.time.Duration;

/** The bounds of the HTTP interface. */
public final class Limits {
  /** A job of 10,000 tasks is described in far less. */
  public static final int MAX_JSON_BYTES = 1 << 20;

  /** A job's jar with all that it brings. */
  public static final long MAX_JAR_BYTES = 256L << 20;

  /** Within this every answer that needs consensus is there, be it an error. */
  public static final Duration CONSENSUS = Duration.ofMillis(2900);

  /** For work that depends on what is in the blob store: a backstop, as its own limits end it. */
  public static final Duration WORK = Duration.ofMinutes(30);

  /** Threads that write jars to the blob store, and as many that fetch them from others. */
  public static final int JAR_THREADS = 2;

  /** Each has a file open in the blob store, for which HDFS buffers up to 5 MiB. */
  public static final int JARS_COMING = 16;

  /** Less than this, 1 KiB/s, within {@link #JAR_SPEED_OVER} is no progress. */
  public static final int LEAST_JAR_BYTES = 60 << 10;

  public static final Duration JAR_SPEED_OVER = Duration.ofSeconds(60);

  /** Most rows of a list in one answer. */
  public static final int MAX_ROWS = 1000;

  private static final int PATIENCES = 3;

  /** People are to know within 10 s, with what the command itself takes. */
  private static final Duration MOST_LONGER = Duration.ofSeconds(3);

  private Limits() {}

  /** The same where the processors are so busy that an election takes longer. */
  public static Duration consensus(ReplicatedState replica) {
    return CONSENSUS.plus(longer(replica));
  }

  /**
   * The same for whoever asks how the cluster is: where nothing was agreed on for so long, that is
   * the answer.
   */
  public static Duration judgement(ReplicatedState replica) {
    Duration longer = longer(replica);
    return CONSENSUS.plus(longer.compareTo(MOST_LONGER) < 0 ? longer : MOST_LONGER);
  }

  /** So much longer than usual an answer may take now. */
  public static Duration longer(ReplicatedState replica) {
    return replica.lateness().extra().multipliedBy(PATIENCES);
  }
}
