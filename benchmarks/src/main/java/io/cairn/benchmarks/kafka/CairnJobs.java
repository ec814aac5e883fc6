package io.cairn.benchmarks.kafka;

import io.cairn.api.Job;
import io.cairn.api.Output;
import io.cairn.api.Poll;
import io.cairn.api.Serializers;
import io.cairn.api.Sink;
import io.cairn.api.Source;
import io.cairn.api.TaskContext;
import io.cairn.api.generator.GeneratorSource;
import io.cairn.formats.Messages;
import io.cairn.kafka.Kafka;
import io.cairn.local.LocalJob;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads and writes Kafka topics with Cairn jobs. The jobs run in this process and take a checkpoint
 * every second.
 */
final class CairnJobs {
  private static final double NANOS = 1e9;

  private final Kafka kafka;

  CairnJobs(String address) {
    this.kafka = Kafka.at(address);
  }

  /** A sink that counts the messages and measures their rate. */
  private static final class Counting implements Sink<byte[]> {
    private long count;
    private long begunNanos;
    private long endedNanos;

    @Override
    public void open(TaskContext context) {}

    @Override
    public void restore(List<byte[]> prepared) {}

    @Override
    public void write(byte[] message) {
      if (count++ == 0) {
        begunNanos = System.nanoTime();
      }
    }

    @Override
    public Optional<byte[]> prepare(long checkpointId) {
      endedNanos = System.nanoTime();
      return Optional.empty();
    }

    @Override
    public void commit(byte[] transaction) {}

    double perSecond() {
      return count * NANOS / (endedNanos - begunNanos);
    }
  }

  /** Reads a whole topic and returns the rate in messages per second. */
  double read(String topic) throws Exception {
    Counting counting = new Counting();
    Job job =
        (define, arguments) ->
            define
                .source(
                    "in", 1, kafka.source(topic, Messages.bytes()).untilNow(), Serializers.bytes())
                .sink("count", 1, () -> counting);
    LocalJob.run(job, Map.of());
    return counting.perSecond();
  }

  /**
   * Writes messages to a topic and returns the rate in messages per second. The rate is measured
   * from the first message until all messages are committed.
   */
  double write(String topic, int messages) throws Exception {
    Written source = run(topic, messages, 0);
    return messages * NANOS / (System.nanoTime() - source.begunNanos);
  }

  /**
   * Writes messages at a fixed rate. Returns a map with an entry for each checkpoint. The key is
   * the number of messages written before the checkpoint, and the value is the time at which the
   * checkpoint completed.
   */
  Map<Long, Long> writeSlowly(String topic, int messages, int rate) throws Exception {
    return run(topic, messages, rate).completed;
  }

  private Written run(String topic, int messages, int rate) throws Exception {
    Written source = new Written(messages, rate);
    LocalJob.run(
        (define, arguments) ->
            define
                .source("numbers", 1, () -> source, Serializers.bytes())
                .sink("out", 1, kafka.sink(topic, Messages.bytes())),
        Map.of());
    return source;
  }

  /**
   * A source that generates the messages. It also notes the time at which each checkpoint
   * completes.
   */
  private static final class Written implements Source<byte[]> {
    private final byte[] value = new byte[PlainClients.MESSAGE_BYTES];
    private final Map<Long, Long> completed = new HashMap<>();
    private final Source<byte[]> numbers;
    private long count;
    private long begunNanos;

    Written(int messages, int rate) {
      numbers = new GeneratorSource<>(number -> next(), messages, rate);
    }

    private byte[] next() {
      if (count++ == 0) {
        begunNanos = System.nanoTime();
      }
      return value;
    }

    @Override
    public void open(TaskContext context) throws Exception {
      numbers.open(context);
    }

    @Override
    public Poll poll(Output<byte[]> out) throws Exception {
      return numbers.poll(out);
    }

    /** Returns an empty snapshot, because this source is never restored. */
    @Override
    public byte[] snapshot() {
      return new byte[0];
    }

    @Override
    public Optional<Runnable> afterCheckpoint() {
      long before = count;
      return Optional.of(() -> completed.putIfAbsent(before, System.nanoTime()));
    }
  }
}
