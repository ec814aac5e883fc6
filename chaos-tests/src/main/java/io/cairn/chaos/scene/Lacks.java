package io.cairn.chaos.scene;

import io.cairn.chaos.faults.clock.FakeClock;
import io.cairn.chaos.faults.disk.SmallDisk;
import io.cairn.chaos.faults.servers.Servers;
import io.cairn.chaos.nemesis.Need;
import io.cairn.chaos.nemesis.Nemeses;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What a scene cannot have on this machine. Immutable.
 *
 * @param inContainers whether its processes are in containers
 * @param onHdfs whether its store is HDFS, else a directory
 */
public record Lacks(boolean inContainers, boolean onHdfs) {

  /** Why there can be none of it; empty when there can. */
  public Optional<String> reason(Need need) {
    if (inContainers && Set.of(Need.CLOCKS, Need.DISKS, Need.SERVERS).contains(need)) {
      return Optional.of("containers have no " + need.words());
    }
    try {
      return switch (need) {
        case NETWORK -> Optional.empty();
        case SERVERS -> Servers.missing();
        case HDFS ->
            onHdfs ? Optional.empty() : Optional.of("the store is a directory; say --store hdfs");
        case CLOCKS -> FakeClock.missing().map(why -> "there are no " + need.words() + ": " + why);
        case DISKS -> SmallDisk.missing().map(why -> "there are no " + need.words() + ": " + why);
      };
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.of("interrupted");
    }
  }

  /**
   * Checks that a scene can be had.
   *
   * @throws IllegalArgumentException with one line that says what to do
   */
  static void requireNone(ScenePlan plan) {
    Lacks lacks = new Lacks(plan.inContainers(), plan.onHdfs());
    for (Need need : plan.needs()) {
      lacks
          .reason(need)
          .ifPresent(
              why -> {
                throw new IllegalArgumentException(
                    why + "; cure that, or leave out " + String.join(", ", faultsOf(need)));
              });
    }
    if (!plan.inContainers()) {
      return;
    }
    if (plan.onHdfs()) {
      throw new IllegalArgumentException("containers do not reach HDFS; say --store file");
    }
    containers()
        .ifPresent(
            why -> {
              throw new IllegalArgumentException(
                  "there can be no containers: " + why + "; cure that, or say --backend processes");
            });
  }

  /** Why no container can run on this machine; empty when they can. */
  public static Optional<String> containers() {
    return Docker.missing();
  }

  /** The names of the faults that need it. */
  public static List<String> faultsOf(Need need) {
    Nemeses all = Nemeses.all();
    return all.names().stream().filter(name -> all.named(name).needs().contains(need)).toList();
  }
}
