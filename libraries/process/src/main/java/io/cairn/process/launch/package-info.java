/**
 * Starts child processes. Local clusters, test servers, tests and benchmarks all start their
 * processes through this package.
 *
 * <p>It deals with command lines, logs, signals and time limits, and must not depend on what the
 * processes are for. Begin reading at {@link io.cairn.process.launch.Launch}, which runs a program
 * to completion or starts a {@link io.cairn.process.launch.ChildProcess}. {@link
 * io.cairn.process.launch.Jvm} builds the command line of a JVM.
 */
@NullMarked
package io.cairn.process.launch;

import org.jspecify.annotations.NullMarked;
