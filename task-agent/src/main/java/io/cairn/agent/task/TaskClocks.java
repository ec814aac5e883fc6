package io.cairn.agent.task;

import io.cairn.agent.task.time.KeyTimers;
import io.cairn.agent.task.time.TaskClock;
import io.cairn.api.EventClock;
import io.cairn.api.InputSplit;
import io.cairn.api.InputTimestamps;
import io.cairn.storage.state.KeyedStateStore;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The timers, the event-time clock and the watermarks of splits that a task's code asks for. Each
 * is created at the first request, so a task pays only for those that it uses. The task's thread
 * owns them.
 */
public final class TaskClocks {
  private final TaskIdentity identity;
  private final KeyedStateStore store;
  private @Nullable KeyTimers timers;
  private @Nullable KeyTimers eventTimers;
  private @Nullable SourceTime<?> sourceTime;
  private @Nullable TaskClock eventClock;
  private Duration windowLength = Duration.ZERO;
  private boolean sealed;

  TaskClocks(TaskIdentity identity, KeyedStateStore store) {
    this.identity = identity;
    this.store = store;
  }

  /** Forbids the first request for timers or for the event-time clock from now on. */
  void seal() {
    sealed = true;
  }

  EventClock eventClock() {
    requireWatermarks("operator '%s' uses event time");
    if (eventClock == null) {
      if (sealed) {
        throw new IllegalStateException("the event-time clock must be requested in open()");
      }
      eventClock = new TaskClock();
    }
    return eventClock;
  }

  /** Returns the event-time clock, or null if the user code has not asked for it. */
  @Nullable TaskClock taskClock() {
    return eventClock;
  }

  /** Returns the processing-time timers, and opens them at the first call. */
  KeyTimers openTimers() {
    if (timers == null) {
      if (sealed) {
        throw new IllegalStateException("timers must be requested in open()");
      }
      timers = KeyTimers.ofProcessingTime(store);
    }
    return timers;
  }

  /** Returns the processing-time timers, or null if the user code has not asked for them. */
  @Nullable KeyTimers keyTimers() {
    return timers;
  }

  /** Returns the event-time timers, and opens them at the first call. */
  KeyTimers openEventTimers() {
    requireWatermarks("operator '%s' uses event-time timers");
    if (eventTimers == null) {
      if (sealed) {
        throw new IllegalStateException("timers must be requested in open()");
      }
      eventTimers = new KeyTimers(store);
    }
    return eventTimers;
  }

  /** Returns the event-time timers, or null if the user code has not asked for them. */
  @Nullable KeyTimers keyEventTimers() {
    return eventTimers;
  }

  /** Returns the timers of those clocks that the code has asked for. */
  public List<KeyTimers> allTimers() {
    return Stream.of(timers, eventTimers).filter(Objects::nonNull).toList();
  }

  void declareWindowLength(Duration length) {
    windowLength = length.compareTo(windowLength) > 0 ? length : windowLength;
  }

  /** Returns the longest window length that the user code has declared. */
  Duration windowLength() {
    return windowLength;
  }

  /** Sets the watermark generator of a source task, which {@link #inputSplit} then uses. */
  void useWatermarks(SourceTime<?> ofSource) {
    sourceTime = ofSource;
  }

  InputSplit inputSplit(String id) {
    return sourceTime == null ? InputSplit.untimed() : sourceTime.split(id);
  }

  Optional<InputTimestamps> inputTimestamps() {
    return Optional.ofNullable(sourceTime).map(SourceTime::timestamps);
  }

  private void requireWatermarks(String what) {
    if (!identity.node().traits().isTimed()) {
      throw new IllegalStateException(
          what.formatted(identity.node().id())
              + ", but its input has no watermarks: call withWatermarks on the source's stream");
    }
  }
}
