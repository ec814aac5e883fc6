/**
 * A checker that tries every order of the events of a checkpoint. This module is not part of the
 * product.
 *
 * <p>{@link io.cairn.coordinator.invariants.ProtocolInvariants} needs only two states of the
 * protocol. The checker, the random walk and the simulator all call it after each step.
 *
 * <p>The checker steps the shipped classes of three parties: the coordinators' protocol, the
 * agent's {@link io.cairn.agent.uploads.JobUploads}, and the {@link
 * io.cairn.coordinator.store.StoreReader}. Around them is a small model. The job is a pipeline
 * whose source emits one record before each barrier, and whose sink commits in two phases. A state
 * of the model is a {@link io.cairn.coordinator.checker.World}: the state of the protocol, and a
 * set of {@linkplain io.cairn.coordinator.checker.Fact facts} that only grows. Three kinds of fault
 * follow from that, and need no moves of their own:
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
 * cluster's rules, but does the caller's duties that the protocol lists. The simulator covers those
 * rules.
 *
 * <p>Read {@link io.cairn.coordinator.checker.Scope}, then the moves of {@link
 * io.cairn.coordinator.checker.Leaders}, {@link io.cairn.coordinator.checker.Tasks}, {@link
 * io.cairn.coordinator.checker.Agents} and {@link io.cairn.coordinator.checker.Restarts}, and then
 * the checks in {@link io.cairn.coordinator.checker.Store}, {@link
 * io.cairn.coordinator.checker.Output}, {@link io.cairn.coordinator.checker.LostLog} and {@link
 * io.cairn.coordinator.checker.Explorer}.
 */
@NullMarked
package io.cairn.coordinator.checker;

import org.jspecify.annotations.NullMarked;
