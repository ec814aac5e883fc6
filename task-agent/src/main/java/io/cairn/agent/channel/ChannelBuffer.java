package io.cairn.agent.channel;

/**
 * A block of bytes that is sent through a channel. The array is not copied, so the sender must not
 * touch it after handing the buffer over.
 *
 * @param bytes the array that holds the data, which may be longer than {@code length}
 * @param length the number of valid bytes, at most {@link ChannelLimits#MAX_BUFFER_BYTES}
 */
// Buffers are never compared, and a copy of the array would be expensive.
@SuppressWarnings("ArrayRecordComponent")
public record ChannelBuffer(byte[] bytes, int length) {

  public ChannelBuffer {
    if (length < 0 || length > bytes.length || length > ChannelLimits.MAX_BUFFER_BYTES) {
      throw new IllegalArgumentException("invalid buffer length of " + length + " bytes");
    }
  }
}
