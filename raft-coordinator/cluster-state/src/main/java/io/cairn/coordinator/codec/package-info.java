/**
 * Encodes and decodes the coordinator's Java records as protobuf. The encoding is used in the Raft
 * log, in Raft snapshots, in the metadata files of checkpoints, and in messages to agents. The
 * field numbers are annotations on the record components ({@link
 * io.cairn.coordinator.state.value.Field}). Every decoded value is validated by its record's
 * constructor. Only batches of checkpoint acks have a hand-written encoding. A test generates the
 * whole schema as {@code docs/coordinator.proto}.
 *
 * <p>This package has no state and no side effects, and any thread may use it. It depends on
 * protobuf and the package {@code state}. It must not depend on Raft, sockets, files or the blob
 * store. Begin with {@link io.cairn.coordinator.codec.LogCodec}.
 */
@NullMarked
package io.cairn.coordinator.codec;

import org.jspecify.annotations.NullMarked;
