package io.cairn.cli.wanted;

import io.cairn.admin.AdminClient;
import io.cairn.admin.AdminException;
import io.cairn.coordinator.state.setting.Setting;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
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

  /** Explains that a path is unknown because a coordinator runs an older release. */
  public static AdminException explained(AdminException e) {
    return e.isUnknownPath()
        ? new AdminException(
            "a coordinator runs a release that cannot apply or upgrade jobs; upgrade all"
                + " coordinators and agents first",
            409,
            "format-level")
        : e;
  }

  /**
   * Returns the settings to send for a job. Flink's timeout for cancellations had no effect before
   * 0.6.0, so it must not keep a Flink job off a cluster that is still being upgraded.
   */
  static SortedMap<String, Long> settingsFor(
      AdminClient client, String entryClass, Map<String, Long> wanted) throws InterruptedException {
    SortedMap<String, Long> settings = new TreeMap<>(wanted);
    Setting timeout = Setting.CANCELLATION_TIMEOUT_MILLIS;
    if (entryClass.equals(FlinkSource.ENTRY_CLASS)
        && settings.containsKey(timeout.shown())
        && client.cluster().formatLevel() < timeout.level()) {
      settings.remove(timeout.shown());
    }
    return settings;
  }
}
