package io.cairn.agent.task;

import io.cairn.agent.task.time.WatermarkValues;
import io.cairn.api.EventTime;
import io.cairn.api.InputSplit;
import io.cairn.api.Watermarks;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Drives a {@link SourceTime} as a source task does. Times are milliseconds from {@link #NOW}. */
public final class PolledSource {
  public static final long NOW = 1_800_000_000_000L;
  public static final long DAY = TimeUnit.DAYS.toMillis(1);
  static final long YEAR_2099 = 4_070_908_800_000L - NOW;

  /** A record may be a second late. */
  public static final Watermarks DEFAULTS = Watermarks.boundedOutOfOrderness(Duration.ofSeconds(1));

  public static final Watermarks FOLLOWING = DEFAULTS.followClockWhenIdle();

  /** The machine's other clock has any zero. */
  private static final long ZERO = -77_000_000;

  public final SourceTime<Long> time;
  long futureRecords;
  private long now;
  private long watermark;

  public PolledSource(Watermarks settings) throws IOException {
    this(settings, new Lists(), false);
  }

  public PolledSource(Watermarks settings, Lists state, boolean rewinds) throws IOException {
    EventTime<Long> rule = new EventTime<>(record -> record, settings, Optional.empty(), rewinds);
    time = new SourceTime<>(rule, state, more -> futureRecords += more);
  }

  /** The source after a restart from a checkpoint that is taken now. */
  public PolledSource restarted(Watermarks settings) throws IOException {
    Lists state = new Lists();
    time.keep(state);
    return new PolledSource(settings, state, false);
  }

  public void emit(InputSplit split, long... timestamps) {
    split.begin();
    for (long timestamp : timestamps) {
      var unused = time.record(NOW + timestamp);
    }
  }

  /** Polls once at a time, and returns the watermark. The poll returns {@code Poll.idle}. */
  public long poll(long millis, Runnable poll) {
    return poll(millis, true, poll);
  }

  public long poll(long millis, boolean idle, Runnable poll) {
    now = millis;
    step();
    poll.run();
    watermark = time.polled(idle);
    step(); // in which what was emitted is sent
    return watermark();
  }

  /** Polls every 100 ms until a time, and returns the watermark. */
  public long pollUntil(long millis, Runnable poll) {
    while (now < millis) {
      poll(now + 100, poll);
    }
    return watermark();
  }

  public long idleUntil(long millis) {
    return pollUntil(millis, () -> {});
  }

  public long now() {
    return now;
  }

  public boolean isIdle() {
    return time.idleAsOf() != WatermarkValues.ACTIVE;
  }

  private long watermark() {
    return WatermarkValues.isKnown(watermark) ? watermark - NOW : watermark;
  }

  private void step() {
    time.step(TimeUnit.MILLISECONDS.toNanos(ZERO + now), NOW + now);
  }
}
