/**
 * The command {@code bin/cairn demo flink}. It runs one SQL job on a Flink cluster and on a Cairn
 * cluster, kills the leader of each, and compares what that costs.
 *
 * <p>The command's own process has no Flink on its class path. Only {@code FlinkProcess}, {@code
 * OrdersTable}, {@code OrderSource} and {@code Witness} use Flink's classes, and they run in other
 * processes.
 *
 * <p>Begin reading at {@link io.cairn.demo.flink.FlinkDemo}.
 */
@NullMarked
package io.cairn.demo.flink;

import org.jspecify.annotations.NullMarked;
