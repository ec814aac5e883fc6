package io.cairn.agent.channel;

/**
 * Some bytes on their way. Ownership passes with the buffer: who has handed it over must not touch
 * the array any more.
 *
 * @param bytes may be longer than {@code length}
 * @param length how many bytes count, at most {@link ChannelLimits#MAX_BUFFER_BYTES}
 */
@SuppressWarnings("ArrayRecordComponent") // never compared; copying would cost what it carries
public record ChannelBuffer(byte[] bytes, int length) {

  public ChannelBuffer {
    if (length < 0 || length > bytes.length || length > ChannelLimits.MAX_BUFFER_BYTES) {
      throw new IllegalArgumentException("buffer of " + length + " bytes");
    }
  }
}
