/**
 * Sends and receives the Raft messages between coordinators. It adds TLS to jraft's network
 * library, and checks what that library receives.
 *
 * <p>This package must not depend on {@code replication.node}. Begin reading at {@link
 * io.cairn.coordinator.replication.rpc.RaftRpc}.
 */
@NullMarked
package io.cairn.coordinator.replication.rpc;

import org.jspecify.annotations.NullMarked;
