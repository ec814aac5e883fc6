package io.cairn.chaos.faults.net;

import io.cairn.process.HostPort;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.concurrent.ThreadLocalRandom;

/** Where a process listens, and as what the others know it; the ports are the same. */
public record FrontedAddress(HostPort bind, HostPort front) {
  /** Below the range from which the kernel takes ports for outgoing connections. */
  private static final int LOWEST_PORT = 20_000;

  private static final int HIGHEST_PORT = 32_000;

  /** Numbers from 1 on; the last byte of an address. */
  private static final int HIGHEST_NUMBER = 254;

  /** A free port on two addresses of the loopback device, which belong to this process alone. */
  public static FrontedAddress free(int number) throws IOException {
    if (number < 1 || number > HIGHEST_NUMBER) {
      throw new IllegalArgumentException("no address of a process has the number " + number);
    }
    String bind = "127.0.50." + number;
    String front = "127.0.51." + number;
    while (true) {
      int port = ThreadLocalRandom.current().nextInt(LOWEST_PORT, HIGHEST_PORT);
      try (ServerSocket one = new ServerSocket();
          ServerSocket other = new ServerSocket()) {
        one.bind(new InetSocketAddress(bind, port));
        other.bind(new InetSocketAddress(front, port));
        return new FrontedAddress(new HostPort(bind, port), new HostPort(front, port));
      } catch (BindException taken) {
        // another one
      }
    }
  }
}
