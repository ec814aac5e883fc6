package io.cairn.benchmarks.sqlcluster;

import io.cairn.benchmarks.report.Contender;
import io.cairn.benchmarks.sqlcluster.SqlEngine.Checkpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/**
 * Measures one job from the outside, by the offsets that it commits to Kafka. A source commits them
 * when a checkpoint has completed, which is also when the output becomes visible.
 */
final class KafkaRun {
  private static final int POLL_MILLIS = 20;
  private static final long CHECKPOINT_POLL_NANOS = 3_000_000_000L;

  /** The share of the events that warms the process up, and is not measured. */
  private static final double WARMUP = 0.2;

  private final SqlEngine engine;
  private final EventTopic topic;
  private final Map<Long, Checkpoint> checkpoints = new TreeMap<>();
  private long polledNanos = System.nanoTime();

  /**
   * The results of a run. The figures of checkpoints are medians, except for the size of the state,
   * which is the largest.
   *
   * @param events how many events the job has processed, which are fewer than all if time ran out
   * @param pauses the {@link SqlEngine#pauses} after the warm-up
   * @param latencyMillis the median time from an event to its committed output at half the load
   */
  record Result(
      long events,
      double perSecond,
      double perProcessorSecond,
      double checkpointMillis,
      double checkpointBytes,
      long stateBytes,
      SortedMap<Double, Long> pauses,
      long residentBytes,
      double latencyMillis) {}

  private record Moment(long nanos, long events, long processorNanos) {}

  KafkaRun(SqlEngine engine, EventTopic topic) {
    this.engine = engine;
    this.topic = topic;
  }

  Result measure(Duration longest, Duration atHalfLoad) throws Exception {
    long deadline = System.nanoTime() + longest.toNanos();
    Moment first = await((long) (WARMUP * topic.written()), deadline - longest.toNanos() * 2 / 3);
    engine.endWarmUp();
    Moment last = await(topic.written(), deadline);
    SortedMap<Double, Long> pauses = engine.pauses();

    if (last.events() == first.events()) {
      throw new IOException("no checkpoint was left to measure; give more --events");
    }
    engine.checkpoints().forEach(one -> checkpoints.put(one.id(), one));
    List<Checkpoint> measured = List.copyOf(checkpoints.values());
    double events = last.events() - first.events();
    double perSecond = events * 1e9 / (last.nanos() - first.nanos());
    return new Result(
        last.events(),
        perSecond,
        events * 1e9 / (last.processorNanos() - first.processorNanos()),
        median(measured, Checkpoint::millis),
        median(measured, Checkpoint::writtenBytes),
        measured.stream().mapToLong(Checkpoint::stateBytes).max().orElse(0),
        pauses,
        residentBytes(),
        last.events() < topic.written() || atHalfLoad.isZero()
            ? Double.NaN
            : latency(perSecond / 2, atHalfLoad));
  }

  /**
   * Returns the moment of the commit that reaches a count, or of the first one after a deadline.
   */
  private Moment await(long events, long deadlineNanos) throws Exception {
    for (long before = topic.committed(); ; Thread.sleep(POLL_MILLIS)) {
      long committed = topic.committed();
      long now = System.nanoTime();
      if (committed >= events || (committed > before && now - deadlineNanos > 0)) {
        return new Moment(now, committed, engine.processorNanos());
      }
      if (now - deadlineNanos > SqlEngine.BOUND.toNanos()) {
        throw new IOException("the job has stopped after " + committed + " events");
      }
      if (now - polledNanos > CHECKPOINT_POLL_NANOS) {
        engine.checkpoints().forEach(one -> checkpoints.put(one.id(), one));
        polledNanos = now;
      }
      before = committed;
    }
  }

  private double latency(double perSecond, Duration duration) throws Exception {
    NavigableMap<Long, Long> sentNanos = new TreeMap<>();
    List<Double> latencies = new ArrayList<>();
    long first = topic.written();
    long begun = System.nanoTime();
    for (long now = begun;
        now - begun < duration.toNanos() || !sentNanos.isEmpty();
        now = System.nanoTime()) {
      if (now - begun < duration.toNanos()) {
        topic.fillTo(first + (long) (perSecond * (now - begun) / 1e9));
        sentNanos.put(topic.written(), now);
      } else if (now - begun > SqlEngine.BOUND.toNanos()) {
        throw new IOException("the job has stopped at half its load");
      }
      Map<Long, Long> visible = sentNanos.headMap(topic.committed(), true);
      visible.values().forEach(sent -> latencies.add((System.nanoTime() - sent) / 1e6));
      visible.clear();
      Thread.sleep(POLL_MILLIS);
    }
    return Contender.median(latencies);
  }

  private static double median(List<Checkpoint> checkpoints, ToLongFunction<Checkpoint> value) {
    return Contender.median(
        checkpoints.stream().map(one -> (double) value.applyAsLong(one)).toList());
  }

  private long residentBytes() throws IOException {
    return Files.readAllLines(Path.of("/proc/" + engine.pids().get(0) + "/status")).stream()
        .filter(line -> line.startsWith("VmHWM:"))
        .mapToLong(line -> Long.parseLong(line.replaceAll("[^0-9]", "")) << 10)
        .sum();
  }
}
