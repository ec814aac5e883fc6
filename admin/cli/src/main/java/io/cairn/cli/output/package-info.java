/**
 * The option {@code -o}, which prints a command's result as text for people, or as JSON or YAML for
 * programs.
 *
 * <p>This package handles JSON trees without knowing what they mean. A command only has to render
 * the text; JSON and YAML need no code in the command. Begin reading at {@link
 * io.cairn.cli.output.OutputOptions}.
 */
@NullMarked
package io.cairn.cli.output;

import org.jspecify.annotations.NullMarked;
