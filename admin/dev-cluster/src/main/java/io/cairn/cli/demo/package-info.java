/**
 * The command {@code cairn demo}. It runs a job on a local cluster, kills processes in the middle
 * of checkpoints, measures the recovery, and compares the output with a direct computation.
 *
 * <p>All measurements come from the processes' event histories or from the job's output. This
 * package takes no part in the checkpoints. Begin reading at {@link io.cairn.cli.demo.DemoRun}.
 */
@NullMarked
package io.cairn.cli.demo;

import org.jspecify.annotations.NullMarked;
