package io.cairn.process;

import java.security.Security;

/**
 * Shortens the time for which Java remembers the addresses of host names. A pod comes back under
 * its name with a new address. By default Java would keep the old address for 30 s, and for 10 s
 * the answer that the name does not exist.
 */
public final class NameCache {
  private NameCache() {}

  /**
   * Call this before the first look-up of a name. The system properties {@code
   * sun.net.inetaddr.ttl} and {@code sun.net.inetaddr.negative.ttl} override the values.
   */
  public static void shorten() {
    Security.setProperty(
        "networkaddress.cache.ttl", System.getProperty("sun.net.inetaddr.ttl", "3"));
    Security.setProperty(
        "networkaddress.cache.negative.ttl",
        System.getProperty("sun.net.inetaddr.negative.ttl", "1"));
  }
}
