package io.cairn.cli.wanted;

import io.cairn.coordinator.http.Limits;
import io.cairn.process.config.ConfigSection;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Where a job file says that its jar or its SQL is: in a file, or at a URL. The key {@code sha256}
 * pins the jar's content. A URL may have a signature in its query, so no message shows more than
 * its host and its path.
 *
 * @param top the job file, for messages that name a line
 * @param file the jar, or null if it is at a URL
 * @param url the jar's URL, or null if it is in a file
 * @param sha256 the hash that the jar must have, in lower case; empty if it may have any
 */
record JarSource(ConfigSection top, @Nullable Path file, @Nullable URI url, String sha256) {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  static JarSource read(ConfigSection top, Path jobFile) {
    String sha256 = top.text("sha256", "").toLowerCase(Locale.ROOT);
    if (!sha256.matches("([0-9a-f]{64})?")) {
      throw top.invalid("sha256", "should be the 64 hexadecimal digits that sha256sum prints");
    }
    String jar = top.text(key(top));
    if (top.has("sql") && (jar.contains("\n") || jar.strip().endsWith(";"))) {
      return new JarSource(top, written(top, jar), null, sha256);
    }
    if (!jar.matches("(?is)https?://.*")) {
      Path file = jobFile.toAbsolutePath().resolveSibling(top.path(key(top))).normalize();
      return new JarSource(top, file, null, sha256);
    }
    URI url;
    try {
      url = new URI(jar).parseServerAuthority();
    } catch (URISyntaxException e) {
      throw top.invalid(key(top), "is not a valid URL: " + e.getReason());
    }
    if (url.getScheme().equalsIgnoreCase("http") && sha256.isEmpty()) {
      throw top.invalid(key(top), "could be replaced on its way; use https, or add the key sha256");
    }
    return new JarSource(top, null, url, sha256);
  }

  private static String key(ConfigSection top) {
    if (top.has("sql") && top.has("jar")) {
      throw top.invalid("sql", "cannot be combined with jar; name further jars under libraries");
    }
    return top.has("sql") ? "sql" : "jar";
  }

  /** Returns a file with the statements that the job file itself holds. */
  private static Path written(ConfigSection top, String statements) {
    try {
      Path file = Files.createTempFile("cairn-job-", ".sql");
      file.toFile().deleteOnExit();
      return Files.writeString(file, statements);
    } catch (IOException e) {
      throw top.invalid("sql", "cannot be written to a temporary file: " + e.getMessage());
    }
  }

  /** Returns the jar as a local file. A downloaded file is deleted when the command ends. */
  Path fetch() {
    try {
      Path jar = url == null ? Objects.requireNonNull(file) : download(url);
      if (!Files.isRegularFile(jar)) {
        throw top.invalid(
            key(top),
            "there is no file "
                + jar
                + (top.has("sql") ? "; " : "; build the jar, or ")
                + "correct its path");
      }
      String found = sha256.isEmpty() ? "" : LibraryJars.sha256(jar);
      if (!found.equals(sha256)) {
        throw top.invalid("sha256", "the jar has another hash: " + found);
      }
      return jar;
    } catch (IOException e) {
      String place = url == null ? String.valueOf(file) : url.getHost() + url.getPath();
      String why = e instanceof UnknownHostException ? "unknown host" : e.getMessage();
      throw top.invalid(key(top), place + " cannot be read: " + why);
    }
  }

  /** This client of the JDK is used because its timeout applies to each read of the body. */
  private static Path download(URI url) throws IOException {
    HttpURLConnection connection = (HttpURLConnection) url.toURL().openConnection();
    connection.setConnectTimeout((int) TIMEOUT.toMillis());
    connection.setReadTimeout((int) TIMEOUT.toMillis());
    if (connection.getResponseCode() != HttpURLConnection.HTTP_OK) {
      throw new IOException(
          "the server answers with HTTP status "
              + connection.getResponseCode()
              + "; put the jar there again, or correct its URL");
    }
    Path jar = Files.createTempFile("cairn-job-", ".jar");
    jar.toFile().deleteOnExit();
    long bytes = 0;
    try (InputStream in = connection.getInputStream();
        OutputStream out = Files.newOutputStream(jar)) {
      byte[] buffer = new byte[1 << 16];
      for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
        bytes += read;
        if (bytes > Limits.MAX_JAR_BYTES) {
          throw new IOException("it has more than " + (Limits.MAX_JAR_BYTES >> 20) + " MiB");
        }
        out.write(buffer, 0, read);
      }
    }
    if (bytes < connection.getContentLengthLong()) {
      throw new IOException("the download ended after " + bytes + " bytes");
    }
    return jar;
  }
}
