/**
 * The command {@code cairn chaos}, which checks that the output of a user's job stays exact when
 * processes die.
 *
 * <p>First, {@link io.cairn.trial.JobTrial} fails the job's tasks inside this process, where it can
 * name the operator that causes a difference. Then the job runs on a local cluster whose processes
 * are killed and paused. Begin reading at {@link io.cairn.cli.chaos.ClusterTrial}.
 */
@NullMarked
package io.cairn.cli.chaos;

import org.jspecify.annotations.NullMarked;
