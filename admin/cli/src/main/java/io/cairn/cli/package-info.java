/**
 * The {@code cairn} command: its list of subcommands, its exit codes and its error messages.
 *
 * <p>This package starts the main classes of the other modules. It must not know how those modules
 * work inside. Begin reading at {@link io.cairn.cli.CairnMain}.
 */
@NullMarked
package io.cairn.cli;

import org.jspecify.annotations.NullMarked;
