/**
 * Serializers that are derived from a class, for Java records, protobuf messages and simple values.
 * This package is internal; jobs get these serializers from {@code Serializers}.
 *
 * <p>All reflection happens when a serializer is made. Afterwards only method handles are called.
 * The bytes of a record are described in docs/internals/formats.md, and a golden file guards them.
 * Begin reading at {@link io.cairn.encoding.typed.RecordSerializer} and {@link
 * io.cairn.encoding.typed.ProtobufSerializer}.
 */
@Internal
@NullMarked
package io.cairn.encoding.typed;

import io.cairn.api.Internal;
import org.jspecify.annotations.NullMarked;
