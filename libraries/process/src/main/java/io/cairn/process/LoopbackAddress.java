package io.cairn.process;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;

/**
 * Chooses the loopback address of this machine. {@link InetAddress#getLoopbackAddress} may return
 * 127.0.0.1 even if the machine has no IPv4.
 */
public final class LoopbackAddress {
  private static final String IPV4 = "127.0.0.1";
  private static final String IPV6 = "::1";

  private LoopbackAddress() {}

  /** Returns {@code 127.0.0.1}, or {@code ::1} if the machine has only that. */
  public static String host() {
    return isIpv4() ? IPV4 : IPV6;
  }

  /** Returns whether the loopback address is that of IPv4. */
  public static boolean isIpv4() {
    return isAssigned(IPV4) || !isAssigned(IPV6);
  }

  private static boolean isAssigned(String literal) {
    InetAddress address = new InetSocketAddress(literal, 0).getAddress();
    try {
      return address != null && NetworkInterface.getByInetAddress(address) != null;
    } catch (SocketException unknown) {
      return false;
    }
  }
}
