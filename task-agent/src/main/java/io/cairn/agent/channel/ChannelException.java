package io.cairn.agent.channel;

import java.io.IOException;

/**
 * Signals that a channel can no longer be used, so that the tasks at its ends must be restarted.
 * Data that was sent earlier may or may not have arrived. The message names the channel and the
 * peer.
 */
public final class ChannelException extends IOException {
  private static final long serialVersionUID = 1L;

  public ChannelException(String message) {
    super(message);
  }
}
