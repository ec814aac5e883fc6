package io.cairn.cli;

import io.cairn.process.ExitCode;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** Parses a blob store location that the user typed, which is either a URI or a local path. */
public final class TypedPlace {
  private static final Pattern WITH_SCHEME = Pattern.compile("[A-Za-z][A-Za-z0-9+.-]*:.*");

  private TypedPlace() {}

  /**
   * Converts the typed location to a URI that has a path. A typed URI may contain spaces, either
   * literally or as {@code %20}.
   *
   * @throws CliException if the text is neither a URI with a path nor a local path
   */
  public static URI uri(String typed) {
    try {
      if (!WITH_SCHEME.matcher(typed).matches()) {
        return Path.of(typed).toAbsolutePath().normalize().toUri();
      }
      URI uri = new URI(typed.replace(" ", "%20"));
      if (uri.getPath() != null && uri.getPath().startsWith("/")) {
        return uri;
      }
    } catch (URISyntaxException | InvalidPathException e) {
      // Fall through to the error below.
    }
    throw new CliException(
        ExitCode.USAGE,
        "'" + typed + "' is neither a path nor a URI such as hdfs://HOST:PORT/PATH");
  }

  /**
   * Returns the URI of another path in the same store. The given path must not be percent-encoded.
   */
  public static URI withPath(URI store, String path) {
    try {
      return new URI(
          store.getScheme(), store.getAuthority(), path.isEmpty() ? "/" : path, null, null);
    } catch (URISyntaxException e) {
      throw new CliException(ExitCode.USAGE, "'" + path + "' is not a valid path in " + store, e);
    }
  }
}
