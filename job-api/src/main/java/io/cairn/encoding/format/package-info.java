/**
 * Distinguishes a file that a newer release has written from a damaged file. This package relies on
 * each of Cairn's binary files beginning with a magic string that ends in the format version. It
 * knows nothing else about the content of any file. Begin reading at {@link
 * io.cairn.encoding.format.NewerFormat}.
 */
@Internal
@NullMarked
package io.cairn.encoding.format;

import io.cairn.api.Internal;
import org.jspecify.annotations.NullMarked;
