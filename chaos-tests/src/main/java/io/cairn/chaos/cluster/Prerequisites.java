package io.cairn.chaos.cluster;

import io.cairn.chaos.faults.clock.FakeClock;
import io.cairn.chaos.faults.disk.SmallDisk;
import io.cairn.chaos.faults.servers.Servers;
import io.cairn.chaos.nemesis.Need;
import io.cairn.chaos.nemesis.Nemeses;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Checks whether this machine can provide the optional features of a test cluster, such as
 * adjustable clocks or disks that can fail. This record is immutable.
 *
 * @param inContainers whether the cluster's processes run in containers
 * @param onHdfs whether the blob store is HDFS
 */
public record Prerequisites(boolean inContainers, boolean onHdfs) {

  /** Returns why a feature is unavailable, or empty if it is available. */
  public Optional<String> reason(Need need) {
    if (inContainers
        && Set.of(Need.CLOCKS, Need.DISKS, Need.SERVERS, Need.HDFS_PAIR).contains(need)) {
      return Optional.of("containers have no " + need.description());
    }
    try {
      return switch (need) {
        case NETWORK -> Optional.empty();
        case SERVERS -> Servers.missing();
        case HDFS, HDFS_PAIR ->
            onHdfs ? Optional.empty() : Optional.of("the store is not HDFS; use --store hdfs");
        case CLOCKS ->
            FakeClock.missing().map(why -> "there are no " + need.description() + ": " + why);
        case DISKS ->
            SmallDisk.missing().map(why -> "there are no " + need.description() + ": " + why);
      };
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.of("interrupted");
    }
  }

  /**
   * Checks that everything the plan needs is available.
   *
   * @throws IllegalArgumentException if something is missing; the message tells the user what to do
   */
  static void requireAll(ChaosClusterPlan plan) {
    Prerequisites prerequisites =
        new Prerequisites(plan.inContainers(), plan.store() == StoreKind.HDFS);
    for (Need need : plan.needs()) {
      prerequisites
          .reason(need)
          .ifPresent(
              why -> {
                throw new IllegalArgumentException(
                    why + "; fix that, or leave out " + String.join(", ", faultsOf(need)));
              });
    }
    if (!plan.inContainers()) {
      return;
    }

    containers()
        .ifPresent(
            why -> {
              throw new IllegalArgumentException(
                  "containers cannot run: " + why + "; fix that, or use --backend processes");
            });
  }

  /** Returns why containers cannot run on this machine, or empty if they can. */
  public static Optional<String> containers() {
    return Docker.missing();
  }

  /** Returns the names of the faults that need this feature. */
  public static List<String> faultsOf(Need need) {
    Nemeses all = Nemeses.all();
    return all.names().stream().filter(name -> all.named(name).needs().contains(need)).toList();
  }
}
