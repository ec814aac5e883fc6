/**
 * Decides when the operators of a subtask open, finish, take their snapshots, commit and close.
 *
 * <p>This package is a pure state machine. It knows no class of Flink, and has no thread, clock or
 * I/O. The package {@code adapter.task} reports the events and carries out the effects.
 *
 * <p>Begin reading at {@link io.cairn.flink.adapter.lifecycle.LifecycleRules}.
 */
@NullMarked
package io.cairn.flink.adapter.lifecycle;

import org.jspecify.annotations.NullMarked;
