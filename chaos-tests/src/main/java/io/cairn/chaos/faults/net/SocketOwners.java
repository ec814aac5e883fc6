package io.cairn.chaos.faults.net;

import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Finds the process at the other end of an accepted connection by reading the kernel's tables in
 * {@code /proc}. For processes of the same user, this does not need root.
 *
 * <p>Reading the tables takes the kernel longer than agents pause between two connection attempts
 * on a busy machine. All connections that wait at the same time therefore share one reading. This
 * class is thread-safe.
 */
final class SocketOwners {
  private static final List<Path> TABLES =
      List.of(Path.of("/proc/net/tcp6"), Path.of("/proc/net/tcp"));
  private static final int LOCAL = 1;
  private static final int REMOTE = 2;
  private static final int INODE = 9;

  /** The inode of a socket that its process has closed. */
  private static final String NO_INODE = "0";

  private List<String> lines = List.of();
  private long readNanos = System.nanoTime();

  /**
   * Returns which of these processes owns the other end of the socket. The result is empty if none
   * of them does, or if that end is already closed.
   */
  OptionalLong of(Socket accepted, Collection<Long> pids) throws IOException {
    Optional<String> inode =
        inode(
            (InetSocketAddress) accepted.getRemoteSocketAddress(),
            (InetSocketAddress) accepted.getLocalSocketAddress());
    if (inode.isPresent() && !inode.get().equals(NO_INODE)) {
      String link = "socket:[" + inode.get() + "]";
      for (long pid : pids) {
        if (holds(pid, link)) {
          return OptionalLong.of(pid);
        }
      }
    }
    return OptionalLong.empty();
  }

  private Optional<String> inode(InetSocketAddress local, InetSocketAddress remote)
      throws IOException {
    String wantedLocal = hex(local);
    String wantedRemote = hex(remote);
    for (String line : linesReadAfter(System.nanoTime())) {
      if (line.contains(wantedLocal)) {
        String[] columns = line.strip().split("\\s+", -1);
        if (columns.length > INODE
            && columns[LOCAL].endsWith(wantedLocal)
            && columns[REMOTE].endsWith(wantedRemote)) {
          return Optional.of(columns[INODE]);
        }
      }
    }
    return Optional.empty();
  }

  /** Returns the lines of all tables, from a reading that began after the given time. */
  private synchronized List<String> linesReadAfter(long nanos) throws IOException {
    if (readNanos - nanos <= 0) {
      long began = System.nanoTime();
      List<String> read = new ArrayList<>();
      for (Path table : TABLES) {
        if (Files.exists(table)) {
          read.addAll(Files.readAllLines(table));
        }
      }
      lines = read;
      readNanos = began;
    }
    return lines;
  }

  /**
   * Formats an address as the kernel's tables do: in hexadecimal, with the bytes reversed. The IPv6
   * table puts a prefix before an IPv4 address, so callers compare the result only with the end of
   * a table entry.
   */
  private static String hex(InetSocketAddress address) {
    if (!(address.getAddress() instanceof Inet4Address four)) {
      throw new IllegalArgumentException("not an IPv4 address: " + address);
    }
    byte[] bytes = four.getAddress();
    return String.format(
        "%02X%02X%02X%02X:%04X", bytes[3], bytes[2], bytes[1], bytes[0], address.getPort());
  }

  private static boolean holds(long pid, String link) {
    try (DirectoryStream<Path> files =
        Files.newDirectoryStream(Path.of("/proc", Long.toString(pid), "fd"))) {
      for (Path file : files) {
        try {
          if (Files.readSymbolicLink(file).toString().equals(link)) {
            return true;
          }
        } catch (IOException closed) {
          // The process has closed this file in the meantime.
        }
      }
    } catch (IOException ended) {
      // The process has exited.
    }
    return false;
  }
}
