/**
 * Measures how long a record of an exactly-once job waits for its commit, on Cairn and on Flink.
 * Begin reading at {@link io.cairn.benchmarks.commit.CommitCommand}.
 */
@NullMarked
package io.cairn.benchmarks.commit;

import org.jspecify.annotations.NullMarked;
