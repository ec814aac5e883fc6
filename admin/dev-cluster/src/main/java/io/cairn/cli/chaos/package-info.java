/**
 * {@code cairn chaos}: whether the output of somebody's job stays exact when processes die.
 *
 * <p>First {@link io.cairn.trial.JobTrial} lets its tasks fail in this process, where it can say
 * who is to blame; then a cluster of real processes is struck while the job runs there. Begin with
 * {@link io.cairn.cli.chaos.ClusterTrial}.
 */
@NullMarked
package io.cairn.cli.chaos;

import org.jspecify.annotations.NullMarked;
