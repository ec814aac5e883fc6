/**
 * Fast implementations of {@code DataInput} and {@code DataOutput} on byte arrays, for code that
 * runs for every record. They know nothing about the values that they read and write. The classes
 * can be read in any order.
 */
@Internal
@NullMarked
package io.cairn.encoding.bytes;

import io.cairn.api.Internal;
import org.jspecify.annotations.NullMarked;
