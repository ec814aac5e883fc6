/**
 * The command {@code cairn completion}, which prints a tab completion script for a shell.
 *
 * <p>Begin reading at {@link io.cairn.cli.completion.CompletionCommand}.
 */
@NullMarked
package io.cairn.cli.completion;

import org.jspecify.annotations.NullMarked;
