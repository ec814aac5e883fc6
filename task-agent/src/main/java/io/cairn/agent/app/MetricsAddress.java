package io.cairn.agent.app;

import io.cairn.process.HostPort;
import java.io.IOException;
import java.net.InetSocketAddress;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the address of the agent's {@link MetricsPort}, or says why there is none. */
final class MetricsAddress {
  private static final Logger log = LoggerFactory.getLogger(MetricsAddress.class);

  /** Starts the server at an address. */
  interface Opener {
    MetricsPort open(InetSocketAddress address) throws IOException;
  }

  private MetricsAddress() {}

  static MetricsPort bind(AgentConfig config, Opener opener) {
    HostPort wanted = config.metrics().address();
    InetSocketAddress bind = wanted.resolve();
    if (bind.isUnresolved()) {
      throw config.faults().top("metrics", wanted + ": there is no host of that name");
    }
    try {
      return opener.open(bind);
    } catch (IOException e) {
      if (config.metrics().inFile()) {
        throw config
            .faults()
            .top("metrics", "bind: " + wanted + " cannot be bound (" + e.getMessage() + ")");
      }
    }
    try { // another agent on this machine may have the default port
      MetricsPort elsewhere = opener.open(new InetSocketAddress(bind.getAddress(), 0));
      log.warn(
          "{} is taken, so this agent's metrics are at port {} until it ends; set metrics.bind",
          wanted,
          elsewhere.port());
      return elsewhere;
    } catch (IOException e) {
      throw config
          .faults()
          .top(
              "metrics",
              wanted.host()
                  + " cannot be bound ("
                  + e.getMessage()
                  + "); set metrics.bind to an address of this machine");
    }
  }
}
