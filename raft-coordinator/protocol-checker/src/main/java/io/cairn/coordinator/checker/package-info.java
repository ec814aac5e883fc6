/**
 * The invariants of the checkpoint protocol, and a checker that tries every order of its events.
 * This module is not part of the product.
 *
 * <p>{@link io.cairn.coordinator.checker.ProtocolInvariants} needs only two states of the protocol.
 * The checker, the random walk and the simulator all call it after each step.
 *
 * <p>The checker steps the shipped classes of the protocol, inside a small model of their
 * surroundings. The job is a pipeline whose source emits one record before each barrier, and whose
 * sink commits in two phases. A state of the model is a {@link io.cairn.coordinator.checker.World}:
 * the state of the protocol, and a set of {@linkplain io.cairn.coordinator.checker.Fact facts} that
 * only grows. Three kinds of fault follow from that, and need no moves of their own:
 *
 * <ul>
 *   <li>A message that could once be sent can arrive at any later time, any number of times, or
 *       never.
 *   <li>Whatever a leader could once do, it can do at any later time. That covers any number of
 *       changes of leader, at any moments, with all former leaders still acting.
 *   <li>The tasks of a replaced attempt go on for ever.
 * </ul>
 *
 * <p>The model assumes that the Raft log is one sequence of commands, that a barrier does not
 * overtake records, and that committing a transaction twice is harmless. It does not contain the
 * cluster's rules or the agents' code; the simulator covers those.
 *
 * <p>Read {@link io.cairn.coordinator.checker.Scope}, then the moves of {@link
 * io.cairn.coordinator.checker.Leaders}, {@link io.cairn.coordinator.checker.Tasks} and {@link
 * io.cairn.coordinator.checker.Restarts}, and then the checks in {@link
 * io.cairn.coordinator.checker.Store}, {@link io.cairn.coordinator.checker.Output} and {@link
 * io.cairn.coordinator.checker.Explorer}.
 */
@NullMarked
package io.cairn.coordinator.checker;

import org.jspecify.annotations.NullMarked;
