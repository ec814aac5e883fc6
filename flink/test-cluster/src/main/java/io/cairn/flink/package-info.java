/**
 * Runs Flink jobs on a local cluster, for the tests of several modules. It takes Flink from the
 * class path of those tests, so each module chooses its own version. It is in the package of the
 * runner, because it plans programs through a method that is not public. Begin reading at {@link
 * io.cairn.flink.FlinkCluster}.
 */
@NullMarked
package io.cairn.flink;

import org.jspecify.annotations.NullMarked;
