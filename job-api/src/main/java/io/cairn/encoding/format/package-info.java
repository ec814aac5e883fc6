/**
 * Tells a file of a newer release from a damaged file. This package knows that each binary file of
 * Cairn begins with a magic that ends in its version. It knows nothing about the content of any
 * file. Begin reading at {@link io.cairn.encoding.format.NewerFormat}.
 */
@Internal
@NullMarked
package io.cairn.encoding.format;

import io.cairn.api.Internal;
import org.jspecify.annotations.NullMarked;
