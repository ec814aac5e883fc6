package io.cairn.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.cairn.api.BadRecordPolicy;
import io.cairn.api.BadRecords;
import io.cairn.api.TaskContext;
import io.cairn.formats.RegistryException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Turns a sink's records into Kafka messages. A record that cannot be serialized is a bad record.
 * If the bad-record policy lets the task continue, a placeholder message, called a stand-in, takes
 * the record's place in the output. The sink never sends a stand-in. It treats it as a message that
 * Kafka has refused, so the record is counted and written as a dead letter like any other bad
 * record.
 *
 * <p>Checkpoints can contain stand-ins. The topic of a stand-in is {@link #STAND_IN}, and its value
 * is the record as text. Two headers hold a short reason and the full text of the exception. Only
 * one thread may use this class.
 */
final class Staging<T> {
  /** The topic name of stand-in messages. It is not a legal name, so no real topic can have it. */
  static final String STAND_IN = "(not serializable)";

  /**
   * The limits on the number of headers and on the length of a topic or header name. {@link
   * MessageBytes} stores each of these numbers in two bytes.
   */
  private static final int MOST_HEADERS = 0xffff;

  private static final int MOST_NAME_CHARS = 0xffff / 3;

  private final TopicOutput.Writing<T> writing;
  private final Optional<BadRecordPolicy> chosen;
  private @Nullable TaskContext context;
  private long records;

  Staging(TopicOutput.Writing<T> writing, Optional<BadRecordPolicy> chosen) {
    this.writing = writing;
    this.chosen = chosen;
  }

  void open(TaskContext context) {
    this.context = context;
  }

  /** Describes a record by its number among those that the task has received, counted from 1. */
  static String position(TaskContext task, long number) {
    return "record %d of job %d, %s instance %d, attempt %d"
        .formatted(number, task.jobId(), task.operatorId(), task.instance(), task.attempt());
  }

  Message messageOf(T record) throws IOException {
    records++;
    try {
      return checked(writing.write(record));
    } catch (IOException | RuntimeException e) {
      if (SinkErrors.causes(e).stream().anyMatch(Staging::isOutage)) {
        throw e;
      }
      return standIn(record, e);
    }
  }

  private static boolean isOutage(Throwable cause) {
    return cause instanceof RegistryException
        || cause instanceof InterruptedIOException
        || cause instanceof InterruptedException
        || cause instanceof SocketException
        || cause instanceof UnknownHostException;
  }

  private static Message checked(Message message) {
    Objects.requireNonNull(message, "the message is null");
    List<Map.Entry<String, byte[]>> headers = message.headers();
    boolean fits = message.topic().length() <= MOST_NAME_CHARS && headers.size() <= MOST_HEADERS;
    for (int i = 0; fits && i < headers.size(); i++) {
      fits = headers.get(i).getKey().length() <= MOST_NAME_CHARS;
    }
    if (!fits) {
      throw new IllegalArgumentException("the message has too many headers, or too long a name");
    }
    return message;
  }

  private Message standIn(T record, Exception error) {
    TaskContext task = Objects.requireNonNull(context, "open was not called");
    BadRecordPolicy policy =
        chosen.orElse(BadRecords.defaultPolicy(task.deadLetterSink().isPresent()));
    // The exception's text may quote the record, so only its type and origin are shown.
    StackTraceElement[] stack = error.getStackTrace();
    String reason =
        "it cannot be serialized: "
            + error.getClass().getName()
            + (stack.length == 0 ? "" : " at " + stack[0]);
    // Failing here keeps the record out of the checkpoint, so corrected code will receive it again.
    new BadRecords(task, policy, true).check(position(task, records), reason, 1);
    return new Message(
        STAND_IN,
        Message.ANY,
        0,
        Message.NOW,
        null,
        textOf(record).getBytes(UTF_8),
        List.of(
            Map.entry("reason", reason.getBytes(UTF_8)),
            Map.entry("detail", error.toString().getBytes(UTF_8))));
  }

  /**
   * Returns the text that represents a message in a dead letter. The text is the message's value.
   * If the message has a key, the key and a tab come first, as in the output of Kafka's console
   * consumer.
   */
  static String deadLetterText(Message message) {
    byte[] key = message.key();
    byte[] value = message.value();
    return (key == null ? "" : MessageReader.textOf(key) + "\t")
        + (value == null ? "" : MessageReader.textOf(value));
  }

  private static String textOf(Object record) {
    try {
      return String.valueOf(record);
    } catch (RuntimeException e) { // Whatever breaks the serializer may break toString too.
      return record.getClass().getName();
    }
  }

  /**
   * Returns why the record of a stand-in could not be serialized, or null for any other message.
   */
  static @Nullable MessageFault faultOf(Message message) {
    if (!message.topic().equals(STAND_IN) || message.headers().size() != 2) {
      return null;
    }
    return new MessageFault(
        new String(message.headers().get(0).getValue(), UTF_8),
        new String(message.headers().get(1).getValue(), UTF_8));
  }
}
