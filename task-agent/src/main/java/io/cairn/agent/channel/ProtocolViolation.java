package io.cairn.agent.channel;

import java.io.IOException;

/** Signals that a peer has sent data that the protocol does not allow. Its connection is closed. */
final class ProtocolViolation extends IOException {
  private static final long serialVersionUID = 1L;

  ProtocolViolation(String message) {
    super(message);
  }
}
