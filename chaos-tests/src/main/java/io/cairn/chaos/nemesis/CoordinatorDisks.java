package io.cairn.chaos.nemesis;

import io.cairn.chaos.Await;
import io.cairn.chaos.faults.disk.SmallDisk;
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
  /** Fills the disk of one coordinator, which must then halt. Half of the time it is the leader. */
  DISK_FULL {
    @Override
    public Wound strike(Scene scene, Random random) throws Exception {
      String victim = Victims.anyCoordinator(scene, random);
      SmallDisk disk = disk(scene, victim);
      String how = "%d kB filled the disk".formatted(disk.fill() / 1_000);
      scene.letGo();
      // The log file is preallocated, so appends may still succeed. A transfer of leadership forces
      // the coordinator to write a new term.
      List<String> others = new ArrayList<>(scene.coordinators());
      others.removeAll(List.of(victim, scene.leader()));
      boolean unused = Moves.transferred(scene, others.get(0));
      SeenWound.Healing again =
          () -> {
            disk.free();
            scene.start(victim);
          };
      return halted(scene, victim, how, again);
    }
  },

  /** Makes every write to one coordinator's disk fail. Unsynced data is lost. */
  DISK_ERROR {
    @Override
    public Wound strike(Scene scene, Random random) throws Exception {
      String victim = Victims.anyCoordinator(scene, random);
      SmallDisk disk = disk(scene, victim);
      disk.fail();
      SeenWound.Healing again =
          () -> {
            disk.recover();
            scene.start(victim);
          };
      return halted(scene, victim, "the disk was shut down", again);
    }
  },

  /** Kills all coordinators at once, and discards their unsynced data. */
  POWER_CUT {
    @Override
    public Wound strike(Scene scene, Random random) throws Exception {
      List<String> all = List.copyOf(scene.coordinators());
      for (String each : all) {
        disk(scene, each).fail();
      }
      for (String each : all) {
        requireFailing(scene.directory(each));
        scene.kill(each);
      }
      return new SeenWound(
          "the disks of " + all + " took no write any more; then SIGKILL",
          false,
          () -> {
            for (String each : all) {
              disk(scene, each).recover();
              scene.start(each);
            }
          });
    }
  };

  /** This is longer than the interval between two Raft snapshots, which also write to the disk. */
  private static final Duration HALTS_WITHIN = Duration.ofSeconds(90);

  @Override
  public Blast blast() {
    return Blast.COORDINATORS;
  }

  @Override
  public Set<Need> needs() {
    return Set.of(Need.DISKS);
  }

  static SmallDisk disk(Scene scene, String name) throws NotHit {
    return scene.disk(name).orElseThrow(() -> new NotHit(name + " has no disk of its own"));
  }

  /**
   * Waits until the coordinator exits, and checks that its exit code and its log blame the disk.
   */
  private static Wound halted(Scene scene, String victim, String how, SeenWound.Healing again)
      throws Exception {
    scene.letGo(); // A process that is held at a gate would write nothing.
    OptionalInt[] code = {OptionalInt.empty()};
    try {
      Await.until(
          HALTS_WITHIN,
          () -> {
            code[0] = scene.exitCode(victim);
            return code[0].isPresent();
          },
          () -> victim + " halts");
    } catch (AssertionError e) {
      scene.kill(victim);
      again.run();
      throw new NotHit(how + ": " + e.getMessage());
    }
    List<String> said =
        scene.log(victim).stream().filter(line -> line.startsWith("DISK " + victim)).toList();
    if (code[0].getAsInt() != ExitCode.DISK_FAILED || said.isEmpty()) {
      throw new AssertionError(
          "%s ended with code %d instead of %d when %s; of its disk it says %s"
              .formatted(victim, code[0].getAsInt(), ExitCode.DISK_FAILED, how, said));
    }
    return new SeenWound(how + ": " + said.get(said.size() - 1), true, again);
  }

  private static void requireFailing(Path directory) throws NotHit {
    try {
      var unused = Files.write(directory.resolve("probe"), new byte[] {1});
    } catch (IOException expected) {
      return;
    }
    throw new NotHit(directory + " can be written after its disk was shut down");
  }
}
