/**
 * The subcommands of {@code cairn checkpoint} that list, show, trigger and watch the checkpoints of
 * a running cluster.
 *
 * <p>This package knows the admin API's responses about checkpoints. {@code CheckpointWatch}
 * contains the polling loop, and is helped by three classes without side effects. {@code
 * WatchedCheckpoint} accumulates the responses. {@code CheckpointLines} and {@code WatchLines}
 * render them. Begin reading at {@link io.cairn.cli.checkpoint.CheckpointCommand}.
 */
@NullMarked
package io.cairn.cli.checkpoint;

import org.jspecify.annotations.NullMarked;
