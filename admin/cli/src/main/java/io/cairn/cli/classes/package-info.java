/**
 * The command {@code cairn prepare} and the class data sharing archive, which lets Java start Cairn
 * faster.
 *
 * <p>Begin reading at {@link io.cairn.cli.classes.ClassArchive}.
 */
@NullMarked
package io.cairn.cli.classes;

import org.jspecify.annotations.NullMarked;
