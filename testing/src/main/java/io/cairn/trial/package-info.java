/**
 * Whether the output of a job is exact when its tasks die: the whole job runs in the process of a
 * test, once without failures and then again and again with them, and what it has committed is
 * compared.
 *
 * <p>It stands in front of the job's code, which alone it lets fail, and knows nothing of how
 * attempts run: that is {@link io.cairn.local.LocalAttempt}. Begin with {@link
 * io.cairn.trial.JobTrial}.
 */
@NullMarked
package io.cairn.trial;

import org.jspecify.annotations.NullMarked;
