/**
 * Sends framed protobuf messages over TCP, using Netty.
 *
 * <p>A connection begins with a preamble that names the protocol and its version. Frames follow,
 * each with a four-byte length and a protobuf message. This package must not know what the messages
 * mean, which coordinator leads, or when to reconnect. Begin reading at {@link
 * io.cairn.protocol.channel.FramedServer}.
 */
@NullMarked
package io.cairn.protocol.channel;

import org.jspecify.annotations.NullMarked;
