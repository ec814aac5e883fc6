/**
 * The command {@code cairn demo}. It runs a job on a local cluster, kills processes in the middle
 * of checkpoints, and measures the recovery. Then it compares the job's output with results that it
 * computes directly from the input.
 *
 * <p>All measurements come from the events that the processes log, or from the job's output. Each
 * step waits for a condition, and the job's input lasts until the last step. Begin reading at
 * {@link io.cairn.cli.demo.DemoRun}.
 */
@NullMarked
package io.cairn.cli.demo;

import org.jspecify.annotations.NullMarked;
