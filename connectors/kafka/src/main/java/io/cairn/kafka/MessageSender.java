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
 * A producer that sends messages in rounds, and tells a round in which Kafka has refused a message
 * from one that has failed for another reason. With a transactional producer, a round is a
 * transaction. Other errors are thrown as Kafka's own exceptions, and leave it unusable.
 *
 * <p>One thread uses it, and any may close it. The producer's thread reports errors.
 */
final class MessageSender {
  private final Producer<byte[], byte[]> producer;
  private final boolean transactional;
  private final boolean compresses;
  private final Destinations destinations;
  private final BatchGuard guard;

  /** One callback serves all messages, so that sending allocates none. */
  private final Callback noteError = (written, error) -> note(error);

  /** The first error of this round, and the first that some message's content has caused. */
  private volatile @Nullable Exception failure;

  private volatile @Nullable Exception refusal;

  /**
   * Takes charge of a producer.
   *
   * @param topic the one that the sink names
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

  /** What is known to keep this message from being sent; null if nothing is. */
  @Nullable MessageFault faultOf(Message message) throws IOException, InterruptedException {
    return destinations.faultOf(message);
  }

  /** Whether this round has failed. Nothing more is sent in it then. */
  boolean failed() {
    return failure != null;
  }

  /** The error with which a message of this round was refused. */
  @Nullable Exception refusal() {
    return refusal;
  }

  /** Sends a message, and returns null if the round has failed before it could be sent. */
  @Nullable Future<RecordMetadata> send(Message message) {
    return guarded(message, noteError);
  }

  /** Sends a message, and tells a listener of the result if it was sent. */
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
    if (failed()) { // each further message might block for as long as the first has
      return null;
    }
    try {
      return producer.send(record, callback);
    } catch (KafkaException e) {
      if (refusal == null) {
        throw e;
      }
      return null; // the transaction has failed a moment ago
    }
  }

  private void flush() {
    producer.flush();
    guard.flushed(!failed());
  }

  /**
   * Ends the round and keeps its messages.
   *
   * @return false if Kafka has refused a message; a transaction is aborted then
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
      return abort(); // the producer does not ask for the commit unless all messages are taken
    }
  }

  /**
   * Waits for the answers to all messages and ends the round. A transaction is aborted.
   *
   * @return false if Kafka has refused a message
   */
  boolean abort() {
    if (failure instanceof ApiException known && refusal == null) { // a refusal is noted first
      throw known; // a flush would only wait for the same outage
    }
    flush();
    Exception error = failure;
    if (error != null && refusal == null) {
      throw new KafkaException(error);
    }
    if (transactional) {
      try {
        producer.abortTransaction();
      } catch (IllegalStateException e) { // the commit before it has timed out
        throw new KafkaException(e);
      }
    }
    return error == null;
  }

  /** Gives up what is not sent. */
  void close() {
    Producers.close(producer);
  }
}
