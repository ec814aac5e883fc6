/** What {@code bin/bench kafka} compares with. It knows nothing of Cairn. */
@NullMarked
package io.cairn.benchmarks.flink;

import org.jspecify.annotations.NullMarked;
