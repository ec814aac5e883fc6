package io.cairn.benchmarks.coordinator;

import io.cairn.process.HostPort;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Locale;

/**
 * A minimal HTTP client that sends GET requests to one coordinator over one connection, and
 * discards the answers. A full HTTP client would use as much processor time as the server. That
 * would distort the results, because the benchmark shares the machine with the coordinators. This
 * class is not thread-safe.
 */
final class HttpReader implements Closeable {
  private static final String OK = "HTTP/1.1 200 ";
  private static final String LENGTH = "content-length:";
  private static final int MAX_LINE = 8_192;

  private final HostPort address;
  private final int timeoutMillis;
  private final StringBuilder line = new StringBuilder();
  private final byte[] waste = new byte[1 << 16];
  private Socket socket = new Socket();
  private InputStream in = InputStream.nullInputStream();

  /**
   * Creates a client that connects on its first request. The timeout applies to connecting and to
   * each read.
   */
  HttpReader(HostPort address, Duration timeout) {
    this.address = address;
    this.timeoutMillis = Math.toIntExact(timeout.toMillis());
  }

  /** Returns the bytes of a GET request. */
  static byte[] request(HostPort address, String path) {
    String text = "GET " + path + " HTTP/1.1\r\nHost: " + address + "\r\n\r\n";
    return text.getBytes(StandardCharsets.US_ASCII);
  }

  /**
   * Sends a request and reads the whole answer.
   *
   * @return whether the answer has status 200 and a body
   * @throws IOException if the connection fails; the next request opens a new one
   */
  boolean ask(byte[] request) throws IOException {
    if (socket.isConnected()) {
      try {
        return send(request);
      } catch (SocketTimeoutException late) {
        throw late;
      } catch (IOException closed) {
        // HTTP allows the server to close an idle connection. Retry once on a new connection.
      }
    }
    return send(request);
  }

  private boolean send(byte[] request) throws IOException {
    try {
      if (!socket.isConnected()) {
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(timeoutMillis);
        socket.connect(new InetSocketAddress(address.host(), address.port()), timeoutMillis);
        in = new BufferedInputStream(socket.getInputStream(), waste.length);
      }
      socket.getOutputStream().write(request);
      return answer();
    } catch (IOException failed) {
      close();
      socket = new Socket();
      throw failed;
    }
  }

  private boolean answer() throws IOException {
    boolean well = nextLine().startsWith(OK);
    long length = -1;
    for (String header = nextLine(); !header.isEmpty(); header = nextLine()) {
      if (header.toLowerCase(Locale.ROOT).startsWith(LENGTH)) {
        length = Long.parseLong(header.substring(LENGTH.length()).strip());
      }
    }
    if (length < 0) {
      throw new IOException("the answer has no Content-Length header");
    }
    for (long left = length; left > 0; ) {
      int read = in.read(waste, 0, (int) Math.min(left, waste.length));
      if (read < 0) {
        throw new EOFException("the answer ends after " + (length - left) + " bytes");
      }
      left -= read;
    }
    return well && length > 0;
  }

  private String nextLine() throws IOException {
    line.setLength(0);
    for (int next = in.read(); next != '\n'; next = in.read()) {
      if (next < 0 || line.length() == MAX_LINE) {
        throw new EOFException("the answer ends within its headers");
      }
      if (next != '\r') {
        line.append((char) next);
      }
    }
    return line.toString();
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
