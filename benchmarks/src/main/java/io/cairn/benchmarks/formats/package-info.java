/**
 * The benchmark suite {@code formats}. It measures how much processor time each file format needs
 * per row, and compares this release with an older one.
 *
 * <p>The suite runs in one process and needs no cluster. Begin reading at {@link
 * io.cairn.benchmarks.formats.FormatsCommand}.
 */
@NullMarked
package io.cairn.benchmarks.formats;

import org.jspecify.annotations.NullMarked;
