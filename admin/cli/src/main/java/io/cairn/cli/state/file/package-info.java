/**
 * Writes keyed state to Parquet, JSON Lines and CSV files, and reads it from them.
 *
 * <p>All three hold the same rows, which are JSON objects here. This package knows nothing about
 * checkpoints or commands. Begin reading at {@link io.cairn.cli.state.file.StateTable}.
 */
@NullMarked
package io.cairn.cli.state.file;

import org.jspecify.annotations.NullMarked;
