/**
 * The benchmark suite {@code formats}, which compares the cost per row of each file format with an
 * older release.
 *
 * <p>The suite runs in one process and needs no cluster. Begin reading at {@link
 * io.cairn.benchmarks.formats.FormatsCommand}.
 */
@NullMarked
package io.cairn.benchmarks.formats;

import org.jspecify.annotations.NullMarked;
