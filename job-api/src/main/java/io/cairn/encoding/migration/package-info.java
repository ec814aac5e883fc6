/**
 * Converts stored values from the schema with which they were written to the one that a job has
 * now. The conversions work on bytes, and are stored with the state. So they need no earlier class
 * of the job, and tools can run them without the job's code. Only a function that the job declares,
 * or a custom serializer, needs that code. The reasons are in docs/decisions/recorded-schemas.md.
 *
 * <p>This package knows nothing about RocksDB, tasks or threads. Begin reading at {@link
 * io.cairn.encoding.migration.SchemaHistory}. {@code Planner} finds a {@code Conversion}, {@code
 * Converters} makes it executable, and {@link io.cairn.encoding.migration.StoredValues} applies it.
 */
@Internal
@NullMarked
package io.cairn.encoding.migration;

import io.cairn.api.Internal;
import org.jspecify.annotations.NullMarked;
