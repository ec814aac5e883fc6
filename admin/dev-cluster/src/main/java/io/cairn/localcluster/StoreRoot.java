package io.cairn.localcluster;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the root of a local cluster's blob store. */
final class StoreRoot {
  private StoreRoot() {}

  /**
   * Returns the root, unless the cluster must start an HDFS of its own.
   *
   * @throws ChildFailedException if the plan names a store that cannot be written
   */
  static Optional<String> withoutServer(ClusterPlan plan, Path cluster, Map<String, String> hadoop)
      throws InterruptedException {
    if (!plan.storeAt().isEmpty()) {
      try {
        StoreCheck.run(plan.storeAt(), hadoop);
      } catch (IOException e) {
        throw new ChildFailedException(String.valueOf(e.getMessage()), List.of());
      }
      return Optional.of(plan.storeAt());
    }
    if (plan.store() != ClusterPlan.Store.FILE) {
      return Optional.empty();
    }
    // Convert the path to a URI first, so that a space is encoded as %20.
    String root = "file://" + cluster.resolve("store").toUri().getRawPath();
    return Optional.of(root.endsWith("/") ? root.substring(0, root.length() - 1) : root);
  }
}
