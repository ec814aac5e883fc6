package io.cairn.cli.wanted;

import io.cairn.admin.AdminClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** What the commands that apply and upgrade jobs need besides the client. */
public final class Deployments {
  /**
   * How long a request is repeated through a failover. This is many elections, even on a busy
   * machine.
   */
  public static final Duration PATIENCE = Duration.ofSeconds(30);

  private Deployments() {}

  /** Uploads a version's jar, unless that is null, and the libraries that the cluster lacks. */
  static void upload(AdminClient client, @Nullable Path jar, String sha256, LibraryJars libraries)
      throws IOException, InterruptedException {
    if (!libraries.refs().isEmpty()) {
      libraries.uploadMissing(client);
    }
    if (jar != null && !client.uploadJar(jar).sha256().equals(sha256)) {
      throw new IOException(jar + " has changed while it was read; try again");
    }
  }
}
