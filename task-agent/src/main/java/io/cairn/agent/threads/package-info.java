/** The agent's own threads and pools, and the threads of tasks that have not stopped. */
@NullMarked
package io.cairn.agent.threads;

import org.jspecify.annotations.NullMarked;
