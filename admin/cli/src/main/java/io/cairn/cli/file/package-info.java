/**
 * The command {@code cairn file show}, which shows the content of the data files that jobs read and
 * write.
 *
 * <p>This package needs no cluster. Begin reading at {@link io.cairn.cli.file.ShowFileCommand}.
 */
@NullMarked
package io.cairn.cli.file;

import org.jspecify.annotations.NullMarked;
