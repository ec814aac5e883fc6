/**
 * Runs the tasks of an attempt on this agent. Each operator chain is a state machine from {@code
 * agent.task}. A dedicated thread drives each machine, and blocks only in {@link
 * io.cairn.agent.runtime.ChainInbox}.
 *
 * <p>This package knows the job API, the channels and the local state store. It must not know the
 * coordinators, uploads or the snapshot receipt. The code that starts an attempt receives the
 * attempt's events through {@link io.cairn.agent.runtime.TaskListener}, and passes the
 * coordinators' decisions to the attempt as {@link io.cairn.agent.runtime.Orders}.
 *
 * <p>Begin with {@link io.cairn.agent.runtime.AttemptRuntime}. Then read {@link
 * io.cairn.agent.runtime.TaskChains}, which forms the chains, and {@link
 * io.cairn.agent.runtime.ChainThread}, which runs one.
 */
@NullMarked
package io.cairn.agent.runtime;

import org.jspecify.annotations.NullMarked;
