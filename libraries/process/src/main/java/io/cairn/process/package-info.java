/**
 * Code that every Cairn process needs: exit codes, the handling of violated invariants, and
 * watching the parent process. Subpackages cover configuration files, logging, security, failpoints
 * and the event history.
 *
 * <p>This is not a place for miscellaneous utilities. It must not know about coordinators, agents,
 * jobs or their protocol. Begin reading at {@link io.cairn.process.config.ConfigFile} and {@link
 * io.cairn.process.FaultHandler}.
 */
@NullMarked
package io.cairn.process;

import org.jspecify.annotations.NullMarked;
