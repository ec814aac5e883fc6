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
 * Classifies the errors of a sink's Kafka clients, except for errors that a single message causes.
 * A temporary error becomes an {@link IOException}. The sink's outbox, which holds the output until
 * it is written, tries again after such an exception. A permanent error becomes an {@link
 * IllegalStateException} whose message gives the remedy.
 *
 * <p>A fenced producer counts as a temporary error, because fencing does not always mean that
 * another writer has taken over. Brokers before Kafka 4 also fence a producer whose transaction has
 * timed out. Retrying is safe, because each transaction records the sink's progress in Kafka, and
 * the next producer continues from there.
 */
final class SinkErrors {
  /** Bounds the walk along the causes, which may form a cycle. */
  private static final int MOST_CAUSES = 16;

  private SinkErrors() {}

  /**
   * Returns the exception that a sink throws for an exception of Kafka.
   *
   * @param outbox the outbox that was being written, or an empty string if there is none
   */
  static Exception classify(Kafka kafka, String outbox, Throwable thrown) {
    if (thrown instanceof InterruptException) {
      return new InterruptedIOException("interrupted while writing to " + kafka);
    }
    List<Throwable> causes = causes(thrown);
    // Kafka's clients quote any setting that they cannot use, which may be a password. Such an
    // exception is not attached as the cause.
    boolean quotesSecret =
        causes.stream().map(Throwable::toString).anyMatch(t -> !kafka.redact(t).equals(t));
    Throwable shown = quotesSecret ? null : thrown;
    for (Throwable cause : causes) {
      String remedy = finalProblem(kafka, outbox, cause, causes);
      if (remedy != null) {
        return new IllegalStateException(kafka + " " + remedy, shown);
      }
    }
    return new IOException(
        kafka + " does not accept messages: " + describe(kafka, causes.get(causes.size() - 1)),
        shown);
  }

  /** Returns an exception and its causes, the outermost first. */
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
      return "denies access: " + describe(kafka, one) + "; grant the permission to the job's user";
    }
    if (one instanceof AuthenticationException) {
      return "refuses the login: %s; check the user, the password and the TLS and SASL settings"
          .formatted(describe(kafka, one));
    }
    if (one instanceof InvalidTimestampException) {
      return "refuses this agent's current time as a timestamp; correct the clock of the agent"
          + " or of the brokers";
    }
    if (String.valueOf(one.getMessage()).contains("transaction.max.timeout.ms")) {
      return "refuses the transaction timeout; set the property transaction.timeout.ms to no more"
          + " than the brokers' transaction.max.timeout.ms";
    }
    if (isBadSetting(one, all)) {
      return "cannot be used with the job's properties: %s; correct them"
          .formatted(describe(kafka, all.get(all.size() - 1)));
    }
    boolean refused =
        one instanceof InvalidConfigurationException
            || MessageFault.isRefusal(one)
            || one instanceof UnsupportedVersionException
            || one instanceof PolicyViolationException;
    // Having too few brokers for a new topic's replicas counts as temporary, because more brokers
    // may be starting.
    return refused && !(one instanceof InvalidReplicationFactorException)
        ? "refuses: " + describe(kafka, one)
        : null;
  }

  private static String deniedTopics(List<String> topics) {
    return topics.contains(Marks.TOPIC)
        ? "denies access to topic %s, which exactly-once output needs; grant Read and Write on it"
            .formatted(Marks.TOPIC)
        : "denies access to topic %s; grant Write on it to the job's user"
            .formatted(String.join(", ", topics));
  }

  /**
   * Returns whether wrong settings have prevented the creation of a client. A failure of DNS or of
   * a login server does not count, because it may be temporary.
   */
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

  private static String describe(Kafka kafka, Throwable one) {
    return kafka.redact(one.getClass().getSimpleName() + ": " + one.getMessage());
  }
}
