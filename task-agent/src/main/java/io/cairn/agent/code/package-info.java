/**
 * Fetches the jars of jobs, loads their code apart from the agent's own, and releases what that
 * code has left in the JVM.
 *
 * <p>This package must not depend on {@code agent.app}. Begin reading at {@link
 * io.cairn.agent.code.JobLoaders}.
 */
@NullMarked
package io.cairn.agent.code;

import org.jspecify.annotations.NullMarked;
