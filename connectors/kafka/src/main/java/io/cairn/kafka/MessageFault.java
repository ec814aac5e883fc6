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
 * Why one message cannot be written.
 *
 * @param reason for alarms and failures, so it holds none of the message's content
 * @param detail for the dead letter; may quote the message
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

  /** Describes a message that is {@link #alike} one which was refused with this error. */
  static MessageFault like(Message message, Exception error) {
    // Kafka's words would give the other message's size or timestamp.
    String reason = of(message, error).reason();
    return new MessageFault(reason, error.getClass().getSimpleName() + ": " + reason);
  }

  /**
   * Whether the content of some message has caused this error. The message that is given the error
   * may be another one, because the producer fails all that is left of a transaction with it.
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
   * Selects the messages that Kafka is sure to refuse for the same reason as this one, so that they
   * need not be tried one by one.
   *
   * @param compressed whether the producer compresses; then a larger message may still fit
   */
  static Predicate<Message> alike(Message refused, Exception error, boolean compressed) {
    Predicate<Message> sameTopic = other -> other.topic().equals(refused.topic());
    if (isTooLarge(error) && !compressed) {
      return sameTopic.and(other -> isNoSmaller(other, refused));
    }
    if (error instanceof InvalidTimestampException) {
      // The broker's words give the accepted range by its own clock; ours may differ from it.
      return sameTopic.and(outsideRange(String.valueOf(error.getMessage())));
    }
    return lacksKey(refused, error) ? sameTopic.and(other -> other.key() == null) : other -> false;
  }

  /** Compares sizes as Kafka counts them, where each length takes up to 5 bytes more. */
  private static boolean isNoSmaller(Message other, Message refused) {
    if (refused.headers().isEmpty()
        && lengthOf(other.key()) >= lengthOf(refused.key())
        && lengthOf(other.value()) >= lengthOf(refused.value())) {
      return true;
    }
    long framing = 15;
    for (var header : refused.headers()) {
      framing += 10 + 2L * header.getKey().length(); // a character takes up to 3 bytes
    }
    return sizeOf(other) >= sizeOf(refused) + framing;
  }

  private static Predicate<Message> outsideRange(String brokersWords) {
    Matcher range = ACCEPTED_RANGE.matcher(brokersWords);
    if (!range.find()) {
      return other -> false;
    }
    long first = Long.parseLong(range.group(1));
    long last = Long.parseLong(range.group(2));
    // The broker adds its limit to the time; without a limit the sum overflows and is negative.
    return other ->
        other.millis() != Message.NOW
            && (other.millis() < first || (last > 0 && other.millis() > last));
  }

  /** The bytes of key, value and headers, without Kafka's framing. */
  static long sizeOf(Message message) {
    long size = lengthOf(message.key()) + lengthOf(message.value());
    for (int i = 0; i < message.headers().size(); i++) { // no iterator on the record path
      var header = message.headers().get(i);
      size += header.getKey().length() + lengthOf(header.getValue());
    }
    return size;
  }

  private static long lengthOf(byte @Nullable [] bytes) {
    return bytes == null ? 0 : bytes.length;
  }
}
