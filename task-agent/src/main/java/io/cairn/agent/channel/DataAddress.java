package io.cairn.agent.channel;

import io.cairn.process.HostPort;

/** The host and port on which an agent accepts data connections from other agents. */
public record DataAddress(String host, int port) {

  public DataAddress {
    if (host.isEmpty() || port < 1 || port > 65_535) {
      throw new IllegalArgumentException("invalid data address " + HostPort.text(host, port));
    }
  }

  @Override
  public String toString() {
    return HostPort.text(host, port);
  }
}
