package io.cairn.cli.admin;

import com.fasterxml.jackson.databind.JsonNode;
import io.cairn.admin.AdminClient;
import io.cairn.admin.AdminException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Sends the requests of a command that takes many steps, and repeats each one through a failover.
 * That is safe because a request either changes nothing or has a request id.
 */
record PatientClient(AdminClient client) {
  /** This is many elections, even on a busy machine. */
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private static final long PAUSE_MILLIS = 200;

  /** A request that may read a local file. */
  interface Request<T, E extends Exception> {
    T send() throws E, InterruptedException;
  }

  JsonNode get(String path) throws InterruptedException {
    return repeating(() -> client.get(path));
  }

  JsonNode post(String path, JsonNode body) throws InterruptedException {
    return repeating(() -> client.postSlow(path, body));
  }

  /** Uploads a version's jar, and the libraries that the cluster lacks. */
  void upload(Path jar, String sha256, LibraryJars libraries)
      throws IOException, InterruptedException {
    String stored =
        repeating(
            () -> {
              if (!libraries.json().isEmpty()) {
                libraries.uploadMissing(client);
              }
              return client.postFile("jars", jar).path("sha256").asText();
            });
    if (!stored.equals(sha256)) {
      throw new IOException(jar + " has changed while it was read; try again");
    }
  }

  /** Explains that a path is unknown because a coordinator runs an older release. */
  static AdminException explained(AdminException e) {
    return e.isUnknownPath()
        ? new AdminException(
            "a coordinator runs a release that cannot apply or upgrade jobs; upgrade all"
                + " coordinators and agents first",
            409,
            "format-level")
        : e;
  }

  private static <T, E extends Exception> T repeating(Request<T, E> request)
      throws E, InterruptedException {
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    while (true) {
      try {
        return request.send();
      } catch (AdminException e) {
        if (e.isRefusal() || System.nanoTime() - deadline > 0) {
          throw e;
        }
      }
      Thread.sleep(PAUSE_MILLIS);
    }
  }
}
