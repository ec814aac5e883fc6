/**
 * Starts child processes. Local clusters, test servers, tests and benchmarks all use this package
 * for that.
 *
 * <p>It knows command lines, logs, signals and time limits, but must not know what the processes
 * are for. Begin reading at {@link io.cairn.process.launch.Launch}, which runs a program to
 * completion or starts a {@link io.cairn.process.launch.ChildProcess}. {@link
 * io.cairn.process.launch.Jvm} builds the command line of a JVM.
 */
@NullMarked
package io.cairn.process.launch;

import org.jspecify.annotations.NullMarked;
