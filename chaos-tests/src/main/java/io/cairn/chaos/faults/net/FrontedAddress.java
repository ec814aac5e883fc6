package io.cairn.chaos.faults.net;

import io.cairn.process.HostPort;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.concurrent.ThreadLocalRandom;

/**
 * The two addresses of a process behind the proxy that injects network faults. Both addresses have
 * the same port.
 *
 * @param bind the address at which the process listens
 * @param front the address at which the proxy listens, and which other processes use
 */
public record FrontedAddress(HostPort bind, HostPort front) {
  /** The ports lie below the range that the kernel uses for outgoing connections. */
  private static final int LOWEST_PORT = 20_000;

  private static final int HIGHEST_PORT = 32_000;

  /** Each process has a number, which becomes the last byte of both its IP addresses. */
  private static final int HIGHEST_NUMBER = 254;

  /**
   * Returns the two loopback addresses of the process with this number, with a port that is free on
   * both.
   */
  public static FrontedAddress free(int number) throws IOException {
    if (number < 1 || number > HIGHEST_NUMBER) {
      throw new IllegalArgumentException("the process number is out of range: " + number);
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
        // Try another port.
      }
    }
  }
}
