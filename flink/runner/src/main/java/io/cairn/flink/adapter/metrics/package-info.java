/**
 * Runs Flink's metric reporters for a job, with Flink's scopes and labels. Each job has reporters
 * of its own on each agent, as if that agent were one of its TaskManagers.
 *
 * <p>No task ever calls a reporter or waits for one, so a reporter cannot fail a job. This package
 * must not know how subtasks or the control task run. Begin reading at {@link
 * io.cairn.flink.adapter.metrics.JobReporters}.
 */
@NullMarked
package io.cairn.flink.adapter.metrics;

import org.jspecify.annotations.NullMarked;
