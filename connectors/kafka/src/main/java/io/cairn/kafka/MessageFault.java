package io.cairn.kafka;

import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.errors.InvalidTimestampException;
import org.apache.kafka.common.errors.RecordBatchTooLargeException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.jspecify.annotations.Nullable;

/**
 * Describes why one message cannot be written to Kafka.
 *
 * @param reason the explanation that is shown in alarms and failures. It contains nothing of the
 *     message's content.
 * @param detail the explanation that is stored in the dead letter. It may quote the message.
 */
record MessageFault(String reason, String detail) {
  private static final Pattern ACCEPTED_RANGE =
      Pattern.compile("should be within \\[(-?\\d{1,19}), (-?\\d{1,19})]");

  static MessageFault of(String reason) {
    return new MessageFault(reason, reason);
  }

  /** Describes the error with which Kafka has refused this message when it was sent alone. */
  static MessageFault of(Message message, Exception error) {
    String topic = message.topic();
    String reason;
    if (isTooLarge(error)) {
      reason =
          ("a message of %d bytes is larger than max.message.bytes of topic %s or the producer's"
                  + " max.request.size")
              .formatted(sizeOf(message), topic);
    } else if (error instanceof InvalidTimestampException) {
      reason =
          ("its timestamp is outside the range that topic %s accepts"
                  + " (message.timestamp.before.max.ms, message.timestamp.after.max.ms)")
              .formatted(topic);
    } else if (lacksKey(message, error)) {
      reason = "it has no key, and topic %s is compacted".formatted(topic);
    } else {
      reason = "the broker finds it invalid for topic " + topic;
    }
    return new MessageFault(reason, error.getClass().getSimpleName() + ": " + error.getMessage());
  }

  /**
   * Describes the fault of a message that was never sent, because {@link #alike} predicted that
   * Kafka would refuse it. The given error is the one that Kafka returned for a similar message.
   */
  static MessageFault like(Message message, Exception error) {
    // Kafka's error message would give the other message's size or timestamp.
    String reason = of(message, error).reason();
    return new MessageFault(reason, error.getClass().getSimpleName() + ": " + reason);
  }

  /**
   * Returns whether this error was caused by the content of some message. The message that received
   * the error may be a good one, because the producer fails all remaining messages of a transaction
   * with the same error.
   */
  static boolean isRefusal(@Nullable Throwable error) {
    return isTooLarge(error)
        || error instanceof InvalidTimestampException
        || error instanceof InvalidRecordException;
  }

  static boolean isTooLarge(@Nullable Throwable error) {
    return error instanceof RecordTooLargeException
        || error instanceof RecordBatchTooLargeException;
  }

  private static boolean lacksKey(Message message, Exception error) {
    return message.key() == null
        && String.valueOf(error.getMessage()).toLowerCase(Locale.ROOT).contains("without key");
  }

  /**
   * Returns a predicate that matches the messages which Kafka is certain to refuse for the same
   * reason as this one. Those messages need not be tried one by one.
   *
   * @param compressed whether the producer compresses, in which case a larger message may still fit
   */
  static Predicate<Message> alike(Message refused, Exception error, boolean compressed) {
    Predicate<Message> sameTopic = other -> other.topic().equals(refused.topic());
    if (isTooLarge(error) && !compressed) {
      return sameTopic.and(other -> isNoSmaller(other, refused));
    }
    if (error instanceof InvalidTimestampException) {
      // The accepted range is taken from the error, because it depends on the broker's clock, which
      // may differ from the agent's.
      return sameTopic.and(outsideRange(String.valueOf(error.getMessage())));
    }
    return lacksKey(refused, error) ? sameTopic.and(other -> other.key() == null) : other -> false;
  }

  /** Compares sizes as Kafka counts them, with up to 5 extra bytes for each length field. */
  private static boolean isNoSmaller(Message other, Message refused) {
    if (refused.headers().isEmpty()
        && lengthOf(other.key()) >= lengthOf(refused.key())
        && lengthOf(other.value()) >= lengthOf(refused.value())) {
      return true;
    }
    long framing = 15;
    for (var header : refused.headers()) {
      // A character takes up to 3 bytes, of which sizeOf counts only one.
      framing += 10 + 2L * header.getKey().length();
    }
    return sizeOf(other) >= sizeOf(refused) + framing;
  }

  private static Predicate<Message> outsideRange(String errorMessage) {
    Matcher range = ACCEPTED_RANGE.matcher(errorMessage);
    if (!range.find()) {
      return other -> false;
    }
    long first = Long.parseLong(range.group(1));
    long last = Long.parseLong(range.group(2));
    // The broker computes the upper bound as the current time plus the topic's limit. If the topic
    // has no limit, that sum overflows, so a negative bound is ignored.
    return other ->
        other.millis() != Message.NOW
            && (other.millis() < first || (last > 0 && other.millis() > last));
  }

  /** Returns the size of the key, the value and the headers, without Kafka's framing. */
  static long sizeOf(Message message) {
    long size = lengthOf(message.key()) + lengthOf(message.value());
    // This loop uses an index, because an iterator would be allocated for every record.
    for (int i = 0; i < message.headers().size(); i++) {
      var header = message.headers().get(i);
      size += header.getKey().length() + lengthOf(header.getValue());
    }
    return size;
  }

  private static long lengthOf(byte @Nullable [] bytes) {
    return bytes == null ? 0 : bytes.length;
  }
}
