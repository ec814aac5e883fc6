/**
 * Checks a job's code against stored state, before an upgrade or a restore. Begin with {@link
 * io.cairn.agent.upgrade.VersionCheck}.
 */
@NullMarked
package io.cairn.agent.upgrade;

import org.jspecify.annotations.NullMarked;
