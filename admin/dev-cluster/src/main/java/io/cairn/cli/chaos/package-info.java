/**
 * The command {@code cairn chaos}, which checks that a user's job commits the same output whether
 * or not processes die.
 *
 * <p>First, {@link io.cairn.trial.JobTrial} runs the job inside this process and makes its tasks
 * fail, rescales it, and checks its serializers. If the output differs in this stage, the command
 * can name the operator that is responsible. Then the job runs on a local cluster whose processes
 * are killed and paused, and is rescaled there too. Begin reading at {@link
 * io.cairn.cli.chaos.ClusterTrial}.
 */
@NullMarked
package io.cairn.cli.chaos;

import org.jspecify.annotations.NullMarked;
