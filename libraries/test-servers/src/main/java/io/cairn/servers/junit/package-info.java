/**
 * What JUnit does around every test that starts processes. It applies by itself in each module that
 * depends on this one.
 *
 * <p>It knows the logs of processes, and must not know what the processes are. Begin reading at
 * {@link io.cairn.servers.junit.FailedTestLogs}.
 */
@NullMarked
package io.cairn.servers.junit;

import org.jspecify.annotations.NullMarked;
