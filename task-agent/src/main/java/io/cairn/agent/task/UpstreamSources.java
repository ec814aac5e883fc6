package io.cairn.agent.task;

import io.cairn.api.EventTime;
import java.util.stream.Stream;

/** The settings for event time of all sources upstream of a task. */
record UpstreamSources(TaskIdentity task) {

  /** Returns how far a timestamp may be ahead of the wall clock, which is the highest limit. */
  long maxAheadMillis() {
    return times().mapToLong(time -> time.watermarks().maxAheadMillis()).max().orElse(0);
  }

  /** Returns whether a restored watermark that is far ahead of the wall clock must be rewound. */
  boolean rewindsWatermark() {
    return times().anyMatch(EventTime::rewinds);
  }

  private Stream<EventTime<?>> times() {
    return task.plan().timedSourcesOf(task.operator()).stream()
        .flatMap(source -> source.traits().time().stream());
  }
}
