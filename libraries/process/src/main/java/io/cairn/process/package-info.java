/**
 * Code that every Cairn process needs: exit codes, the handling of violated invariants, and
 * watching the parent process. Subpackages cover configuration files, logging, security, threads,
 * text for people, fault injection for tests, and the log of a process's events.
 *
 * <p>This package is not a place for miscellaneous utilities. It must not depend on coordinators,
 * agents, jobs or the protocol between them. Begin reading at {@link
 * io.cairn.process.config.ConfigFile} and {@link io.cairn.process.FaultHandler}.
 */
@NullMarked
package io.cairn.process;

import org.jspecify.annotations.NullMarked;
