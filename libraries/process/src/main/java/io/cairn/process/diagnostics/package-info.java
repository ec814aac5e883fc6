/**
 * What a process tells an operator about itself on request: its threads, samples of its tasks'
 * stacks, and the use of its disk. Agents and coordinators share these values. The package must not
 * depend on sockets or HTTP.
 *
 * <p>Begin with {@link io.cairn.process.diagnostics.Diagnostic}.
 */
@NullMarked
package io.cairn.process.diagnostics;

import org.jspecify.annotations.NullMarked;
