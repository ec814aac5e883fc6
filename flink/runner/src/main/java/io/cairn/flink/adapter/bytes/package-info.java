/**
 * Holds serialized state of any size without one array for all of it. This package knows nothing of
 * what the bytes mean.
 *
 * <p>Begin reading at {@link io.cairn.flink.adapter.bytes.Rope}.
 */
@NullMarked
package io.cairn.flink.adapter.bytes;

import org.jspecify.annotations.NullMarked;
