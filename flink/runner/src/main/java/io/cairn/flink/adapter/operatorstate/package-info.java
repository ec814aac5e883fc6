/**
 * Keeps the operator state of Flink's operators (list, union and broadcast state) in Cairn's
 * snapshots. The state itself lives in Flink's heap backend. This package treats what that backend
 * writes as bytes, and never loads a class of the job.
 *
 * <p>Begin reading at {@link io.cairn.flink.adapter.operatorstate.SubtaskOperatorState}.
 */
@NullMarked
package io.cairn.flink.adapter.operatorstate;

import org.jspecify.annotations.NullMarked;
