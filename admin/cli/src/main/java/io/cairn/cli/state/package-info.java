/**
 * The command {@code cairn state}, which looks inside checkpoints and makes new savepoints.
 *
 * <p>The commands read the blob store directly, and need a cluster only to look up names. They
 * never change a checkpoint. {@code io.cairn.statereader} knows how state is stored, and {@code
 * state.file} how it is written to files. Begin reading at {@link io.cairn.cli.state.StateOptions}.
 */
@NullMarked
package io.cairn.cli.state;

import org.jspecify.annotations.NullMarked;
