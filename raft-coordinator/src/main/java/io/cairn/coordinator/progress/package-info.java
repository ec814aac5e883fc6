/**
 * Analyzes the progress of running jobs: throughput, backpressure, lag and stalls. Checkpoints do
 * not show these, because they complete even when no record moves. Even if records are moving, the
 * output may not reach its external store, so {@link io.cairn.coordinator.progress.TroubleRules}
 * also checks a job's sinks and watermarks.
 *
 * <p>This package knows the task metrics from the agents' heartbeats and the graphs of the jobs.
 * The metrics are not written to the Raft log. A new leader collects them again within seconds.
 * This package must not depend on sessions, HTTP or alarms.
 *
 * <p>Begin reading at {@link io.cairn.coordinator.progress.JobProgress}, which has the rules.
 * {@link io.cairn.coordinator.progress.ReportedProgress} stores the reported metrics.
 */
@NullMarked
package io.cairn.coordinator.progress;

import org.jspecify.annotations.NullMarked;
