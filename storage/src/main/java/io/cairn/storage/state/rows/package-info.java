/**
 * The layout of the rows' keys, and the buffers, caches and filters that keep rows in memory.
 *
 * <p>Only {@code storage.state} and its subpackages may use this package, and it must not depend on
 * them. Begin reading at {@link io.cairn.storage.state.rows.CurrentKey}.
 */
@NullMarked
package io.cairn.storage.state.rows;

import org.jspecify.annotations.NullMarked;
