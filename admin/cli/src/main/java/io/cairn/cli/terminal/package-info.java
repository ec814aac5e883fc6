/**
 * Formats text for people: colours, tables, wrapped lines, sizes and times. This package knows
 * nothing about clusters or jobs.
 *
 * <p>Begin reading at {@link io.cairn.cli.terminal.Screen}.
 */
@NullMarked
package io.cairn.cli.terminal;

import org.jspecify.annotations.NullMarked;
