package io.cairn.kafka;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.List;
import javax.security.auth.login.LoginException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.errors.InvalidTimestampException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.TransactionalIdAuthorizationException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.jspecify.annotations.Nullable;

/**
 * Sorts the errors of Kafka's clients that are not the fault of one message. One that may pass
 * becomes an {@link IOException}, which an outbox waits for. One that no repetition mends becomes
 * an {@link IllegalStateException} that gives the cure.
 *
 * <p>A fenced producer counts as passing. Brokers before Kafka 4 also fence a producer whose
 * transaction has timed out, and the mark tells the next producer where to continue.
 */
final class SinkErrors {
  /** Bounds the walk along the causes, which may form a cycle. */
  private static final int MOST_CAUSES = 16;

  private SinkErrors() {}

  /**
   * The exception that a sink throws for one of Kafka's.
   *
   * @param outbox the one that was being written; empty if there is none
   */
  static Exception classify(Kafka kafka, String outbox, Throwable thrown) {
    if (thrown instanceof InterruptException) {
      return new InterruptedIOException("interrupted while writing to " + kafka);
    }
    List<Throwable> causes = causes(thrown);
    // Clients quote a setting that they cannot use, and it may be a password.
    boolean quotesSecret =
        causes.stream().map(Throwable::toString).anyMatch(t -> !kafka.redact(t).equals(t));
    Throwable shown = quotesSecret ? null : thrown;
    for (Throwable cause : causes) {
      String cure = finalProblem(kafka, outbox, cause, causes);
      if (cure != null) {
        return new IllegalStateException(kafka + " " + cure, shown);
      }
    }
    return new IOException(
        kafka + " does not take messages: " + words(kafka, causes.get(causes.size() - 1)), shown);
  }

  /** The exception and its causes, the outermost first. */
  static List<Throwable> causes(Throwable thrown) {
    List<Throwable> causes = new ArrayList<>();
    for (Throwable one = thrown; one != null && causes.size() < MOST_CAUSES; one = one.getCause()) {
      causes.add(one);
    }
    return causes;
  }

  private static @Nullable String finalProblem(
      Kafka kafka, String outbox, Throwable one, List<Throwable> all) {
    if (one instanceof TransactionalIdAuthorizationException) {
      return ("denies the transactional id %s; give the ids a prefix with"
              + " Kafka.transactionalIdPrefix(…), and grant Write on that prefix")
          .formatted(kafka.transactionalId(outbox));
    }
    if (one instanceof TopicAuthorizationException denied) {
      return deniedTopics(List.copyOf(denied.unauthorizedTopics()));
    }
    if (one instanceof AuthorizationException) {
      return "denies access: " + words(kafka, one) + "; grant the right to the job's user";
    }
    if (one instanceof AuthenticationException) {
      return "refuses the login: %s; check the user, the password and the TLS and SASL settings"
          .formatted(words(kafka, one));
    }
    if (one instanceof InvalidTimestampException) {
      return "refuses the present time of this agent as a timestamp; correct the clock of the agent"
          + " or of the brokers";
    }
    if (String.valueOf(one.getMessage()).contains("transaction.max.timeout.ms")) {
      return "allows only shorter transactions; set the property transaction.timeout.ms to no more"
          + " than the brokers' transaction.max.timeout.ms";
    }
    if (isBadSetting(one, all)) {
      return "cannot be used with the job's properties: %s; correct them"
          .formatted(words(kafka, all.get(all.size() - 1)));
    }
    boolean refused =
        one instanceof InvalidConfigurationException
            || MessageFault.isRefusal(one)
            || one instanceof UnsupportedVersionException
            || one instanceof PolicyViolationException;
    // Too few brokers for the replicas of a new topic: others may be about to start.
    return refused && !(one instanceof InvalidReplicationFactorException)
        ? "refuses: " + words(kafka, one)
        : null;
  }

  private static String deniedTopics(List<String> topics) {
    return topics.contains(Marks.TOPIC)
        ? "denies access to topic %s, which exactly-once output needs; grant Read and Write on it"
            .formatted(Marks.TOPIC)
        : "denies access to topic %s; grant Write on it to the job's user"
            .formatted(String.join(", ", topics));
  }

  /** A client that cannot be made has bad settings, unless it has asked DNS or a login server. */
  private static boolean isBadSetting(Throwable one, List<Throwable> all) {
    String text = String.valueOf(one.getMessage());
    boolean notMade =
        one instanceof ConfigException
            || (one instanceof KafkaException
                && (text.startsWith("Failed to construct")
                    || text.startsWith("Failed to create new")));
    return notMade && all.stream().noneMatch(SinkErrors::dependsOnAnotherServer);
  }

  private static boolean dependsOnAnotherServer(Throwable one) {
    String text = String.valueOf(one.getMessage());
    return text.contains("No resolvable bootstrap")
        || (one instanceof LoginException && !text.contains("No LoginModule found"));
  }

  private static String words(Kafka kafka, Throwable one) {
    return kafka.redact(one.getClass().getSimpleName() + ": " + one.getMessage());
  }
}
