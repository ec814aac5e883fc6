package io.cairn.flink.adapter.version;

import java.util.List;

/** Names the minor versions of Flink for this layer. It links with no class of Flink. */
public final class SupportedVersions {
  private SupportedVersions() {}

  /** Returns the versions, the oldest first. */
  public static List<String> all() {
    return List.of("2.1", "2.2", "2.3");
  }
}
