/**
 * Reads the state in a checkpoint without the job's code, and without restoring it.
 *
 * <p>This package knows how states, timers, windows and outboxes are laid out in rows. It gets the
 * rows from {@code statereader.rows}, and decodes their values with {@code statereader.values}.
 * Agents and the command {@code cairn state} use it, so it depends on neither. Begin reading at
 * {@link io.cairn.statereader.KeyLookup}.
 */
@NullMarked
package io.cairn.statereader;

import org.jspecify.annotations.NullMarked;
