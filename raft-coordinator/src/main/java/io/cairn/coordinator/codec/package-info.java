/**
 * Translates between the coordinator's records and the bytes of log, snapshots, metadata files and
 * messages. The numbers of the fields stand beside the components of the records ({@link
 * io.cairn.coordinator.checkpoint.value.Field}); what comes out of a decoder has passed their
 * constructors. Only runs of acks are written by hand, as columns. The whole schema is in {@code
 * docs/coordinator.proto}, which a test generates from these formats.
 *
 * <p>Pure and stateless, any thread. It knows protobuf and {@code checkpoint}; it must not know
 * Raft, sockets, files or the blob store. Begin with {@link io.cairn.coordinator.codec.LogCodec}.
 */
@NullMarked
package io.cairn.coordinator.codec;

import org.jspecify.annotations.NullMarked;
