/**
 * Tests that a job commits the same output with and without failures. The whole job runs in the
 * process of a test: first without failures, then several times while its tasks are killed, while
 * it is rescaled, and while one of its inputs is late. Begin with {@link io.cairn.trial.JobTrial}.
 * {@link io.cairn.trial.UpgradeTrial} tests the switch from one version of a job to another.
 *
 * <p>{@code Runs} runs the job, and a {@code Probe} observes or steers one run. A correct job must
 * never fail a trial, so a suspicion is confirmed by a control run before it becomes a finding.
 *
 * <p>This package injects faults only around calls to the job's own code. The job itself is run by
 * {@code io.cairn.local}.
 */
@NullMarked
package io.cairn.trial;

import org.jspecify.annotations.NullMarked;
