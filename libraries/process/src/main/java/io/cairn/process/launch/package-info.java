/**
 * The one way in which local clusters, test servers, tests and benchmarks start other processes.
 *
 * <p>It knows command lines, logs, signals and time limits. It must not know what the processes are
 * for. Begin reading at {@link io.cairn.process.launch.Launch}, which runs a program to its end or
 * starts a {@link io.cairn.process.launch.ChildProcess}; {@link io.cairn.process.launch.Jvm} makes
 * the command line of a JVM.
 */
@NullMarked
package io.cairn.process.launch;

import org.jspecify.annotations.NullMarked;
