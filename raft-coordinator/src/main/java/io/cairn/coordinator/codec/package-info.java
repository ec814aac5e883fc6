/**
 * Converts the coordinator's records to and from the bytes of the log, of snapshots, of metadata
 * files and of messages. The field numbers are annotations on the record components ({@link
 * io.cairn.coordinator.checkpoint.value.Field}). Every decoded value is validated by its record's
 * constructor. Only runs of acks have a hand-written encoding. A test generates the whole schema as
 * {@code docs/coordinator.proto}.
 *
 * <p>This package has no state and no side effects, and any thread may use it. It knows protobuf
 * and the package {@code checkpoint}. It must not know Raft, sockets, files or the blob store.
 * Begin with {@link io.cairn.coordinator.codec.LogCodec}.
 */
@NullMarked
package io.cairn.coordinator.codec;

import org.jspecify.annotations.NullMarked;
