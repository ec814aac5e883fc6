package io.cairn.chaos.nemesis;

import io.cairn.chaos.faults.disk.SmallDisk;
import io.cairn.localcluster.Await;
import io.cairn.process.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;

/** Faults that fill the coordinators' disks or make them fail. */
enum CoordinatorDisks implements Nemesis {
  /**
   * Fills the disk of one coordinator, which must then wait for room. Half of the time, that
   * coordinator is the leader.
   */
  DISK_FULL {
    @Override
    public Fault inject(Cluster cluster, Random random) throws Exception {
      String victim = Victims.anyCoordinator(cluster, random);
      SmallDisk disk = disk(cluster, victim);
      long waits = lines(cluster, victim, WAITS);
      long starts = lines(cluster, victim, READY);
      String how = "%d kB filled the disk".formatted(disk.fill() / 1_000);
      cluster.openGates();
      // The Raft log's file is preallocated, so appends may still succeed on the full disk. A
      // transfer of leadership forces the coordinator to store a new term, and that write fails.
      List<String> others = new ArrayList<>(cluster.coordinators());
      others.removeAll(List.of(victim, cluster.leader()));
      boolean unused = MaintenanceOperations.transferred(cluster, others.get(0));
      cluster.openGates();
      try {
        Await.until(
            HALTS_WITHIN,
            () -> lines(cluster, victim, WAITS) > waits || cluster.exitCode(victim).isPresent(),
            () -> victim + " waits for room");
      } catch (AssertionError e) {
        disk.free();
        throw new InjectionFailed(how + ": " + e.getMessage());
      }
      if (cluster.exitCode(victim).isPresent()) {
        throw new AssertionError(victim + " ended instead of waiting for room when " + how);
      }
      return new InjectedFault(
          how + ", and " + victim + " " + WAITS,
          true,
          () -> {
            disk.free();
            Await.until(
                HALTS_WITHIN,
                () -> lines(cluster, victim, READY) > starts,
                () -> victim + " starts by itself");
          });
    }
  },

  /** Makes every write to one coordinator's disk fail. Unsynced data is lost. */
  DISK_ERROR {
    @Override
    public Fault inject(Cluster cluster, Random random) throws Exception {
      String victim = Victims.anyCoordinator(cluster, random);
      SmallDisk disk = disk(cluster, victim);
      disk.fail();
      InjectedFault.Healing healing =
          () -> {
            disk.recover();
            cluster.start(victim);
          };
      return halted(cluster, victim, "the disk was shut down", healing);
    }
  },

  /** Kills all coordinators at once, and discards their unsynced data. */
  POWER_CUT {
    @Override
    public Fault inject(Cluster cluster, Random random) throws Exception {
      List<String> all = List.copyOf(cluster.coordinators());
      for (String each : all) {
        disk(cluster, each).fail();
      }
      for (String each : all) {
        requireFailing(cluster.directory(each));
        cluster.kill(each);
      }
      return new InjectedFault(
          "the disks of " + all + " were shut down, and then the processes got SIGKILL",
          false,
          () -> {
            for (String each : all) {
              disk(cluster, each).recover();
              cluster.start(each);
            }
          });
    }
  };

  /**
   * How long a coordinator may take to halt. This is longer than the interval between two Raft
   * snapshots, so the coordinator is certain to write to its disk within this time.
   */
  private static final String WAITS = "waits for room";

  private static final String READY = "ready id=";
  private static final Duration HALTS_WITHIN = Duration.ofSeconds(90);

  @Override
  public BlastRadius blastRadius() {
    return BlastRadius.COORDINATORS;
  }

  @Override
  public Set<Need> needs() {
    return Set.of(Need.DISKS);
  }

  static SmallDisk disk(Cluster cluster, String name) throws InjectionFailed {
    return cluster
        .disk(name)
        .orElseThrow(() -> new InjectionFailed(name + " has no disk of its own"));
  }

  /**
   * Waits until the coordinator exits, and checks that its exit code and its log blame the disk.
   */
  private static Fault halted(
      Cluster cluster, String victim, String how, InjectedFault.Healing healing) throws Exception {
    // Release any process that waits at a failpoint, because it would write nothing.
    cluster.openGates();
    OptionalInt[] code = {OptionalInt.empty()};
    try {
      Await.until(
          HALTS_WITHIN,
          () -> {
            code[0] = cluster.exitCode(victim);
            return code[0].isPresent();
          },
          () -> victim + " halts");
    } catch (AssertionError e) {
      cluster.kill(victim);
      healing.run();
      throw new InjectionFailed(how + ": " + e.getMessage());
    }
    List<String> diskLines =
        cluster.log(victim).stream().filter(line -> line.startsWith("DISK " + victim)).toList();
    if (code[0].getAsInt() != ExitCode.DISK_FAILED || diskLines.isEmpty()) {
      throw new AssertionError(
          "%s ended with code %d instead of %d when %s; its log lines about the disk are %s"
              .formatted(victim, code[0].getAsInt(), ExitCode.DISK_FAILED, how, diskLines));
    }
    return new InjectedFault(how + ": " + diskLines.get(diskLines.size() - 1), true, healing);
  }

  private static void requireFailing(Path directory) throws InjectionFailed {
    try {
      var unused = Files.write(directory.resolve("probe"), new byte[] {1});
    } catch (IOException expected) {
      return;
    }
    throw new InjectionFailed(directory + " can be written after its disk was shut down");
  }

  private static long lines(Cluster cluster, String name, String words) throws IOException {
    return cluster.log(name).stream().filter(line -> line.contains(words)).count();
  }
}
