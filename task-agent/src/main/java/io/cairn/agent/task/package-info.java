/**
 * Runs an operator chain as a state machine. Records and barriers go in, and records, barriers and
 * snapshots come out. The package has no threads, clocks or sockets and never waits. An
 * architecture test enforces this. So the same code runs in an agent and in the simulator.
 *
 * <p>Begin with {@link io.cairn.agent.task.ChainMachine}. Its main parts are:
 *
 * <ul>
 *   <li>{@link io.cairn.agent.task.SourceHead} polls a source. In other chains, {@link
 *       io.cairn.agent.task.InputHead} reads the input channels, and {@link
 *       io.cairn.agent.task.exchange.BarrierAligner} decides when to take a snapshot.
 *   <li>{@link io.cairn.agent.task.Task} is one operator instance, with its {@link
 *       io.cairn.agent.task.TaskCode}, its state and its snapshots.
 *   <li>{@link io.cairn.agent.task.NeighbourEdge} passes records from one task of the chain to the
 *       next.
 *   <li>{@link io.cairn.agent.task.exchange.ChainOutputs} buffers the records that leave the chain,
 *       and holds them while a channel has no credit.
 *   <li>{@link io.cairn.agent.task.ChainTime} tracks the chain's watermark.
 * </ul>
 *
 * <p>{@link io.cairn.agent.task.bare.BareMachine} takes the place of the chain's machine for a bare
 * operator, and shares the output buffers and the barrier alignment with it.
 *
 * <p>The package depends on the job API, the two ends of a channel, and the state store. The thread
 * that runs a chain is in {@code agent.runtime}.
 */
@NullMarked
package io.cairn.agent.task;

import org.jspecify.annotations.NullMarked;
