/**
 * Schemas, which describe how stored values are encoded. This package represents them as values,
 * converts them to and from text, and decides which changes to a schema are compatible.
 *
 * <p>It knows nothing about state, RocksDB or serializers. Begin reading at {@link
 * io.cairn.encoding.schema.Schema}, then {@link io.cairn.encoding.schema.SchemaEvolution}.
 */
@Internal
@NullMarked
package io.cairn.encoding.schema;

import io.cairn.api.Internal;
import org.jspecify.annotations.NullMarked;
