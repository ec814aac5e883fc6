package io.cairn.coordinator.admin;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.cairn.coordinator.http.ProblemException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;

/**
 * Serves the dashboard's files, which come in their own jar. A file stays in memory once it has
 * been requested; all files together take about 400 KB. This class is thread-safe.
 *
 * <p>The pages are plain ES modules that the build joins into one script. A browser needs no
 * network access except to the cluster. A user's token stays in the browser tab and is sent as a
 * header. Cookies are not used, because the browser would also attach them to requests that other
 * pages make, and to requests for other ports of this host.
 *
 * <p>An <em>edition</em> is a checksum over all the files. The index page puts the edition at the
 * start of each path with which it refers to another file. A browser can therefore cache the files
 * forever, and still loads the new ones after an upgrade.
 *
 * <p>The pages use only relative addresses, so they work below any prefix of a reverse proxy.
 */
final class Dashboard {
  private static final String ROOT = "/io/cairn/dashboard";

  /** The content security policy. It forbids other origins, inline code and framing. */
  private static final String POLICY =
      "default-src 'self'; object-src 'none'; base-uri 'none'; frame-ancestors 'none'";

  /** The allowed file names. No segment begins with a dot, so no path leads out of the root. */
  private static final Pattern NAME = Pattern.compile("(/[a-z0-9][a-z0-9.-]*)+");

  private static final Map<String, String> TYPES =
      Map.of(
          "html", "text/html; charset=utf-8",
          "css", "text/css; charset=utf-8",
          "js", "text/javascript; charset=utf-8",
          "svg", "image/svg+xml");

  private static final String FIRST = "/index.html";

  /**
   * Matches a path in the index page as that page is stored in the jar, before the edition has been
   * filled in. {@link #ASKED} matches the path that a browser requests, which includes the edition.
   */
  private static final Pattern NAMED = Pattern.compile("\\./edition(/[^\"]+)");

  private static final Pattern ASKED = Pattern.compile("(/edition-[0-9a-f]{8})(/.+)");

  private record Served(ByteBuffer bytes, String type, String tag) {}

  private final Map<String, Served> files = new ConcurrentHashMap<>();

  /** The edition's path prefix. It is empty until the index page has been read. */
  private volatile String edition = "";

  /** Serves the requested file, or fails with status 404. */
  void serve(Request request, Response response, Callback callback) {
    String path = Request.getPathInContext(request);
    Matcher asked = ASKED.matcher(path);
    boolean kept = asked.matches() && find(FIRST) != null && asked.group(1).equals(edition);
    Served file = find(asked.matches() ? asked.group(2) : path.equals("/") ? FIRST : path);
    if (file == null) {
      throw ProblemException.of(
          404,
          "no-such-path",
          "no such path; the dashboard is at /, and the API is below /api/v1/; if a proxy adds a"
              + " prefix, let it remove that, or name it in the coordinators' setting pathPrefix");
    }
    AdminHandler.requireRead(request.getMethod());
    response.getHeaders().put(HttpHeader.CONTENT_TYPE, file.type());
    response.getHeaders().put(HttpHeader.ETAG, file.tag());
    response
        .getHeaders()
        .put(HttpHeader.CACHE_CONTROL, kept ? "max-age=31536000, immutable" : "no-cache");
    response.getHeaders().put("Content-Security-Policy", POLICY);
    response.getHeaders().put("X-Content-Type-Options", "nosniff");
    response.getHeaders().put("Referrer-Policy", "no-referrer");
    if (file.tag().equals(request.getHeaders().get(HttpHeader.IF_NONE_MATCH))) {
      response.setStatus(304);
      response.write(true, ByteBuffer.allocate(0), callback);
      return;
    }
    response.setStatus(200);
    response.getHeaders().put(HttpHeader.CONTENT_LENGTH, file.bytes().remaining());
    boolean head = request.getMethod().equals("HEAD");
    response.write(true, head ? ByteBuffer.allocate(0) : file.bytes().duplicate(), callback);
  }

  private @Nullable Served find(String path) {
    Served known = files.get(path);
    if (known != null) {
      return known;
    }
    String type = TYPES.get(path.substring(path.lastIndexOf('.') + 1));
    if (type == null || !NAME.matcher(path).matches()) {
      return null;
    }
    try (InputStream in = Dashboard.class.getResourceAsStream(ROOT + path)) {
      if (in == null) {
        return null;
      }
      byte[] bytes = path.equals(FIRST) ? withEdition(in.readAllBytes()) : in.readAllBytes();
      CRC32C crc = new CRC32C();
      crc.update(bytes);
      String tag = String.format(Locale.ROOT, "\"%08x-%d\"", crc.getValue(), bytes.length);
      Served file = new Served(ByteBuffer.wrap(bytes).asReadOnlyBuffer(), type, tag);
      files.put(path, file);
      return file;
    } catch (IOException e) {
      throw new UncheckedIOException("the dashboard's jar cannot be read", e);
    }
  }

  private byte[] withEdition(byte[] first) {
    Matcher named = NAMED.matcher(new String(first, UTF_8));
    CRC32C all = new CRC32C();
    while (named.find()) {
      Served file = find(named.group(1));
      if (file != null) {
        all.update(file.bytes().duplicate());
      }
    }
    edition = "/edition-%08x".formatted(all.getValue());
    return named.replaceAll("." + edition + "$1").getBytes(UTF_8);
  }
}
