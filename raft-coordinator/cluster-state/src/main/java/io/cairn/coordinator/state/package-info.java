/**
 * The state machine that every coordinator replicates: {@code state(t+1) = f(state(t), event(t))}.
 *
 * <p>It knows jobs, attempts, agents and coordinators, and gives commands to the {@linkplain
 * io.cairn.coordinator.protocol checkpoint protocol} of each job. It has no side effects, and uses
 * only that protocol, the JDK and persistent collections. It must not know protobuf, Raft, the blob
 * store, clocks, threads or logging. Time, ids and randomness arrive as data in the events.
 * Everything here is immutable, and any thread may read it.
 *
 * <p>The collections are persistent: a new state shares its unchanged parts with the previous one.
 * A reader can therefore hold a state for as long as it likes, without a lock or a copy. The
 * collections are also sorted, because the order of iteration affects the result, and the order of
 * {@code Map.of} or {@code HashMap} may differ between replicas.
 *
 * <p>Each subpackage uses only those listed above it:
 *
 * <pre>
 * value       ids, limits of texts, and the annotations for stored fields
 * graph       the graph of a job
 * member      the coordinators
 * setting     the settings of a job
 * failure     the failures of a job
 * model       the state: jobs, attempts, agents and pending changes
 * event       the events of the log
 * rules       the effect of each event, with one package for each subject
 * timeline    the words for what has happened, its causes, and the outcomes of commands
 * </pre>
 *
 * <p>Begin with docs/internals/state-machines.md. Then read {@link
 * io.cairn.coordinator.state.StateMachine}, {@link io.cairn.coordinator.state.Dispatch} and {@link
 * io.cairn.coordinator.state.model.ClusterState}.
 */
@NullMarked
package io.cairn.coordinator.state;

import org.jspecify.annotations.NullMarked;
