package io.cairn.coordinator.http;

import io.cairn.admin.answer.Problem;
import io.cairn.coordinator.replication.CommandRejectedException;
import io.cairn.coordinator.replication.GroupChangeException;
import io.cairn.coordinator.replication.NotLeaderException;
import io.cairn.coordinator.replication.OutcomeUnknownException;
import io.cairn.coordinator.replication.RuleFailedException;
import io.cairn.process.threads.Futures;
import java.io.IOException;
import java.net.ConnectException;
import java.net.http.HttpTimeoutException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import org.eclipse.jetty.http.HttpException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Translates exceptions into HTTP errors and into short, readable texts. */
public final class Failures {
  private static final Logger LOG = LoggerFactory.getLogger(Failures.class);

  /** The text for a refused connection, which means that the process is not running. */
  public static final String REFUSED = "connection refused";

  /**
   * The message of the JDK's HTTP client when the connection is closed before any response arrives.
   * Either the peer or a proxy in front of it may have closed the connection.
   */
  private static final String NO_BYTES = "header parser received no bytes";

  /** The text for a coordinator that runs, but only waits for room on its disk. */
  public static final String DISK_FULL = "no space is left on its disk";

  /** The code of the problem with which such a coordinator answers every request. */
  public static final String DISK_FULL_CODE = "disk-full";

  /** Matches how Cairn, Java and the C libraries say that a host name does not resolve. */
  private static final Pattern OF_NAME =
      Pattern.compile(
          "host name .*is not known here|UnknownHost|Name or service not known|in name"
              + " resolution|Name does not resolve");

  /** The answer of such a coordinator. */
  public static final class DiskFullException extends IOException {
    private static final long serialVersionUID = 1L;

    public DiskFullException() {
      super(DISK_FULL);
    }
  }

  private Failures() {}

  /** Returns whether a failed request proves that the coordinator takes no part in elections. */
  public static boolean provesAbsence(Throwable failure) {
    Throwable cause = Futures.unwrap(failure);
    return cause instanceof ConnectException || cause instanceof DiskFullException;
  }

  /** Returns whether the text of a failure says that a host name does not resolve. */
  public static boolean isOfName(String why) {
    return OF_NAME.matcher(why).find();
  }

  public static Problem problemOf(Throwable failure) {
    Throwable cause = Futures.unwrap(failure);
    if (cause instanceof ProblemException known) {
      return known.problem();
    }
    if (cause instanceof NotLeaderException) {
      return Problems.of(503, "no-leader", cause.getMessage() + "; try again");
    }
    if (cause instanceof OutcomeUnknownException) {
      return Problems.of(
          503,
          "outcome-unknown",
          cause.getMessage() + "; repeat the request with the same requestId");
    }
    if (cause instanceof CommandRejectedException) {
      return Problems.of(429, "overloaded", cause.getMessage() + "; try again later");
    }
    if (cause instanceof RuleFailedException) {
      return Problems.of(
          500,
          "internal",
          cause.getMessage()
              + "; the request was refused and has changed nothing; report the stack trace in the"
              + " leader's log");
    }
    if (cause instanceof RejectedExecutionException) {
      return Problems.of(
          429, "overloaded", "too many requests are waiting for an answer; try again later");
    }
    if (cause instanceof GroupChangeException refused) {
      return problemOf(refused);
    }
    if (cause instanceof TimeoutException) {
      return Problems.of(
          503,
          "timeout",
          "no answer from a quorum in time; the command may have taken effect: repeat "
              + "it with the same"
              + " requestId");
    }
    if (cause instanceof HttpException bad && bad.getCode() < 500) {
      return Problems.of(
          bad.getCode(), MalformedHttpHandler.code(bad.getCode()), String.valueOf(bad.getReason()));
    }
    LOG.error("a request failed unexpectedly", cause);
    return Problems.of(500, "internal", "internal error; see this coordinator's log for details");
  }

  private static Problem problemOf(GroupChangeException refused) {
    String why = String.valueOf(refused.getMessage());
    return switch (refused.reason()) {
      case BUSY -> Problems.of(409, "change-in-progress", why);
      case UNREACHABLE -> Problems.of(409, "member-unreachable", why);
      case QUORUM -> Problems.of(409, "quorum-at-risk", why);
      case NO_SUCH_MEMBER -> Problems.of(404, "no-such-member", why);
      case INVALID -> Problems.of(400, "invalid", why);
      case CONFLICT -> Problems.of(409, "conflict", why);
      case LIMIT -> Problems.of(429, "limit", why);
    };
  }

  /** Returns in a few words why another coordinator did not answer. */
  public static String summary(Throwable failure) {
    Throwable cause = Futures.unwrap(failure);
    if (cause instanceof HttpTimeoutException || cause instanceof TimeoutException) {
      return "no answer";
    }
    if (cause instanceof ConnectException) {
      return REFUSED;
    }
    String why = String.valueOf(cause.getMessage());
    return why.contains(NO_BYTES) ? "the peer closed the connection" : why;
  }

  /**
   * Returns the first line of an exception's message, because HDFS puts whole stack traces into its
   * messages.
   */
  public static String firstLine(IOException failure) {
    String message = failure.getMessage();
    return message == null || message.isBlank()
        ? failure.toString()
        : message.strip().lines().findFirst().orElse(message);
  }
}
