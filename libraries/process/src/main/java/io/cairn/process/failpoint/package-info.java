/**
 * Named places in the code at which tests and the chaos harness can make a process halt, wait or
 * fail.
 *
 * <p>This package knows only the names of those places, not the code around them. Begin reading at
 * {@link io.cairn.process.failpoint.Failpoint}.
 */
@NullMarked
package io.cairn.process.failpoint;

import org.jspecify.annotations.NullMarked;
