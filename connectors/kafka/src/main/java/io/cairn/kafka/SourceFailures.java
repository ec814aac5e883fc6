package io.cairn.kafka;

import java.io.IOException;
import java.util.Collection;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.jspecify.annotations.Nullable;

/**
 * Builds the error messages for a source that cannot read from Kafka. Each message names the
 * cluster, the cause and, if there is one, the remedy.
 *
 * @param operatorId the source's id, which appears in the commands that the messages suggest
 */
record SourceFailures(Kafka kafka, String operatorId) {
  private static final String GO_ON = "submit the job with failOnDataLoss(false) on source '%s'";

  /** Wraps an exception of Kafka's clients in one that explains it. */
  IOException of(Throwable cause) {
    if (cause instanceof RetriableException) {
      return unreachable(cause);
    }
    String message;
    if (cause instanceof SslAuthenticationException) {
      message =
          "the TLS handshake with %s failed: check security.protocol and the ssl.* properties"
              .formatted(kafka);
    } else if (cause instanceof AuthenticationException) {
      message =
          "%s refuses the job's login (%s): check the user, the password and sasl.mechanism"
              .formatted(kafka, cause.getMessage());
    } else if (cause instanceof TopicAuthorizationException refused) {
      message = denied(refused.unauthorizedTopics());
    } else if (cause instanceof GroupAuthorizationException refused) {
      message =
          "%s does not let the job use the group %s: grant its user Read on that group"
              .formatted(kafka, refused.groupId());
    } else {
      Throwable root = cause.getCause();
      message = "%s cannot be read: %s%s".formatted(kafka, cause, root == null ? "" : ": " + root);
    }
    return new IOException(message, cause);
  }

  IOException unreachable(@Nullable Throwable cause) {
    return new IOException(
        kafka + " does not answer: check its address, the network and security.protocol", cause);
  }

  /** Describes an outage during which the source keeps waiting. */
  String notAnswering(String about, long nanos, @Nullable Throwable cause) {
    return "%s has not answered about %s for %d s%s"
        .formatted(
            kafka, about, TimeUnit.NANOSECONDS.toSeconds(nanos), cause == null ? "" : ": " + cause);
  }

  String denied(Collection<String> topics) {
    return ("%s does not let the job read %s: grant its user Read and Describe on those topics,"
            + " or remove them from the source")
        .formatted(kafka, topics);
  }

  String missing(Collection<String> topics) {
    return "%s lacks a topic that the job reads: %s; create it, or correct the source's topics"
        .formatted(kafka, topics);
  }

  /**
   * Describes a partition that has disappeared from its topic. This is used when there are no topic
   * ids to show that the topic was recreated.
   */
  String missing(ReadPosition at) {
    return ("%s lacks the partition %s, which the job has read up to offset %d, so its topic was"
            + " probably deleted and created again; to read it as a new topic, submit the job"
            + " with --drop-state %s")
        .formatted(kafka, at.partition(), at.offset(), operatorId);
  }

  String recreated(ReadPosition at, String newId) {
    return ("topic %s of %s was deleted and created again (its id is %s, not %s), so the job's"
            + " offsets do not apply to it")
        .formatted(at.partition().topic(), kafka, newId, at.topicId());
  }

  IOException refuseRecreated(ReadPosition at, String newId) {
    return new IOException(
        ("%s; to read it from its beginning, %s; if it is a copy with the same offsets, submit it"
                + " with --drop-state %s/%s")
            .formatted(
                recreated(at, newId),
                GO_ON.formatted(operatorId),
                operatorId,
                StoredPositions.IDENTITIES));
  }

  String deleted(ReadPosition at, long first) {
    return "%s has deleted messages before they were read: offsets %d to %d of %s are gone"
        .formatted(kafka, at.offset(), first - 1, at.partition());
  }

  String truncated(ReadPosition at, long divergent) {
    return ("the log of %s in %s was truncated at offset %d, for example by an unclean leader"
            + " election, but the job has read it up to offset %d")
        .formatted(at.partition(), kafka, divergent, at.offset());
  }

  String unknownOffset(ReadPosition at, long end) {
    return ("the log of %s in %s ends at offset %d and does not hold the job's offset %d: it was"
            + " truncated, or its topic was deleted and created again")
        .formatted(at.partition(), kafka, end, at.offset());
  }

  /**
   * Returns the exception for lost data. The given offset is where the source would continue if the
   * job accepted the loss.
   */
  IOException refuseLoss(String loss, long offset) {
    return new IOException(
        "%s; to go on at offset %d, %s".formatted(loss, offset, GO_ON.formatted(operatorId)));
  }
}
