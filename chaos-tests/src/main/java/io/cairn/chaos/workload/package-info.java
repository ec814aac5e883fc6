/**
 * The jobs and clients that run while faults are being injected. Each workload checks its own
 * output, and does not depend on which faults occur. Begin reading at {@link
 * io.cairn.chaos.workload.Workload}.
 */
@NullMarked
package io.cairn.chaos.workload;

import org.jspecify.annotations.NullMarked;
