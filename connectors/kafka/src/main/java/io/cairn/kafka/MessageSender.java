package io.cairn.kafka;

import java.io.IOException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.ApiException;
import org.jspecify.annotations.Nullable;

/**
 * Wraps a producer and sends messages in rounds. A round lasts from {@link #begin} to {@link
 * #commit} or {@link #abort}. With a transactional producer, each round is a transaction.
 *
 * <p>If Kafka refuses a message because of its content, only the current round fails. Any other
 * error is thrown as Kafka's own exception, and the sender cannot be used afterwards.
 *
 * <p>One thread sends, and any thread may close the sender. The producer's thread reports errors.
 */
final class MessageSender {
  private final Producer<byte[], byte[]> producer;
  private final boolean transactional;
  private final boolean compresses;
  private final Destinations destinations;
  private final BatchGuard guard;

  /** All messages share this callback, so that sending does not allocate one for each message. */
  private final Callback noteError = (written, error) -> note(error);

  /**
   * The first error of this round. {@code refusal} is the first error that was caused by a
   * message's content.
   */
  private volatile @Nullable Exception failure;

  private volatile @Nullable Exception refusal;

  /**
   * Wraps a producer, which is closed with this sender.
   *
   * @param topic the topic that the sink names
   */
  MessageSender(
      Kafka kafka,
      String topic,
      Producer<byte[], byte[]> producer,
      boolean transactional,
      BatchGuard guard) {
    this.producer = producer;
    this.transactional = transactional;
    this.compresses = kafka.compresses();
    this.destinations = new Destinations(kafka, topic, producer);
    this.guard = guard;
  }

  private void note(@Nullable Exception error) {
    if (error == null) {
      return;
    }
    if (refusal == null && MessageFault.isRefusal(error)) {
      refusal = error;
    }
    if (failure == null) {
      failure = error;
    }
  }

  Producer<byte[], byte[]> producer() {
    return producer;
  }

  boolean compresses() {
    return compresses;
  }

  void begin() {
    failure = null;
    refusal = null;
    destinations.expire();
    if (transactional) {
      producer.beginTransaction();
    }
  }

  /** Returns why this message cannot be sent, or null if no reason is known. */
  @Nullable MessageFault faultOf(Message message) throws IOException, InterruptedException {
    return destinations.faultOf(message);
  }

  /** Returns whether this round has failed. No further message is sent in a failed round. */
  boolean failed() {
    return failure != null;
  }

  /** Returns the error with which a message of this round was refused, or null if none was. */
  @Nullable Exception refusal() {
    return refusal;
  }

  /**
   * Sends a message. If the round has already failed, this method sends nothing and returns null.
   */
  @Nullable Future<RecordMetadata> send(Message message) {
    return guarded(message, noteError);
  }

  /** Sends a message, and passes the result to a listener if the message was sent. */
  void send(Message message, Callback listener) {
    var unused =
        guarded(
            message,
            (written, error) -> {
              listener.onCompletion(written, error);
              note(error);
            });
  }

  void sendMark(String outbox, long batch) {
    var unused = sendRecord(Marks.mark(outbox, batch), noteError);
  }

  private @Nullable Future<RecordMetadata> guarded(Message message, Callback callback) {
    if (!failed() && guard.needsFlushBefore(message)) {
      flush();
    }
    guard.sent(message);
    return sendRecord(Producers.record(message), callback);
  }

  private @Nullable Future<RecordMetadata> sendRecord(
      ProducerRecord<byte[], byte[]> record, Callback callback) {
    // Nothing more is sent, because each further message might block for as long as the failed one
    // did.
    if (failed()) {
      return null;
    }
    try {
      return producer.send(record, callback);
    } catch (KafkaException e) {
      if (refusal == null) {
        throw e;
      }
      return null; // The transaction has just failed because of that refusal.
    }
  }

  private void flush() {
    producer.flush();
    guard.flushed(!failed());
  }

  /**
   * Ends the round and commits its messages.
   *
   * @return false if Kafka has refused a message. The transaction, if there is one, is then
   *     aborted.
   */
  boolean commit() {
    if (!transactional || failed()) {
      return abort();
    }
    try {
      producer.commitTransaction();
      guard.flushed(true);
      return true;
    } catch (KafkaException e) {
      if (refusal == null) {
        throw e;
      }
      // Aborting is safe, because the producer requests a commit only if all messages were
      // accepted.
      return abort();
    }
  }

  /**
   * Waits for the answers to all messages and ends the round. If the producer is transactional, the
   * transaction is aborted.
   *
   * @return false if Kafka has refused a message
   */
  boolean abort() {
    // note() sets refusal before failure, so reading failure first cannot miss a refusal.
    if (failure instanceof ApiException known && refusal == null) {
      throw known; // A flush would only wait for the same outage again.
    }
    flush();
    Exception error = failure;
    if (error != null && refusal == null) {
      throw new KafkaException(error);
    }
    if (transactional) {
      try {
        producer.abortTransaction();
      } catch (IllegalStateException e) { // The preceding commit has timed out.
        throw new KafkaException(e);
      }
    }
    return error == null;
  }

  /** Closes the producer and drops all unsent messages. */
  void close() {
    Producers.close(producer);
  }
}
