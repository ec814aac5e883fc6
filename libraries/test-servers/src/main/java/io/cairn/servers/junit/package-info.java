/**
 * A JUnit extension that keeps the logs of the processes that a failed test has started. The
 * extension is enabled automatically in every Maven module that depends on the module test-servers.
 * {@link io.cairn.servers.junit.PlantedSource} plants bugs for the tests of checkers.
 *
 * <p>This package must not depend on what the processes do. Begin reading at {@link
 * io.cairn.servers.junit.FailedTestLogs}.
 */
@NullMarked
package io.cairn.servers.junit;

import org.jspecify.annotations.NullMarked;
