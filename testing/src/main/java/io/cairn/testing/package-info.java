/**
 * For tests of jobs: one operator, with the state of an agent and the time that a test gives it.
 *
 * <p>It drives the code as {@code agent.task} does, and knows no threads and no cluster; a whole
 * job runs in {@link io.cairn.local.LocalJob}. Begin reading at {@link
 * io.cairn.testing.OperatorRun}.
 */
@NullMarked
package io.cairn.testing;

import org.jspecify.annotations.NullMarked;
