/**
 * Gives agents in Kubernetes their certificates, so that no key has to be made in advance. A pod
 * proves its name with a token that Kubernetes has bound to that pod, and gets a certificate for
 * that name alone.
 *
 * <p>This package knows nothing of the Raft log, so every coordinator can serve an agent, even
 * without a leader. Begin with {@link io.cairn.coordinator.join.AgentCertificates}.
 */
@NullMarked
package io.cairn.coordinator.join;

import org.jspecify.annotations.NullMarked;
