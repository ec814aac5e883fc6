/**
 * A JUnit extension that keeps the process logs of failed tests. It is enabled automatically in
 * every module that depends on this one.
 *
 * <p>This package must not know what the processes are. Begin reading at {@link
 * io.cairn.servers.junit.FailedTestLogs}.
 */
@NullMarked
package io.cairn.servers.junit;

import org.jspecify.annotations.NullMarked;
