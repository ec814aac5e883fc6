/**
 * Defines <i>failpoints</i>, which are named places in the code. At these places, tests and the
 * chaos harness can make a process halt, wait or fail.
 *
 * <p>This package contains only the names of those places, and does not depend on the code that
 * contains them. Begin reading at {@link io.cairn.process.failpoint.Failpoint}.
 */
@NullMarked
package io.cairn.process.failpoint;

import org.jspecify.annotations.NullMarked;
