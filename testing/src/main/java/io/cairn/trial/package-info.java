/**
 * Tests that a job commits the same output with and without failures. The whole job runs in the
 * process of a test: first without failures, then several times while its tasks are killed. Begin
 * with {@link io.cairn.trial.JobTrial}.
 *
 * <p>This package injects faults only around calls to the job's own code. The job itself is run by
 * {@code io.cairn.local}.
 */
@NullMarked
package io.cairn.trial;

import org.jspecify.annotations.NullMarked;
