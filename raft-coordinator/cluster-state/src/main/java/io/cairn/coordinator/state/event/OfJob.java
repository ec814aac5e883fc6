package io.cairn.coordinator.state.event;

import io.cairn.coordinator.state.value.JobId;

/**
 * An event that changes one existing job. After such an event, the job's upgrade takes its next
 * step, and the job's agents get a new view.
 */
public interface OfJob {
  /** Returns the job's id. */
  JobId job();
}
