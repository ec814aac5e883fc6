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

/** Disks of coordinators that are full or fail. */
enum CoordinatorDisks implements Nemesis {
  /** That of one, half of the time of the leader, takes nothing more: it halts. */
  DISK_FULL {
    @Override
    public Wound strike(Scene scene, Random random) throws Exception {
      String victim = Victims.anyCoordinator(scene, random);
      SmallDisk disk = disk(scene, victim);
      String how = "%d kB filled the disk".formatted(disk.fill() / 1_000);
      scene.letGo();
      // The file of its log has room ahead, but a new term must be written down.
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

  /** Each write to that of one is an error, and what was not synced is lost. */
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

  /** All end at once, and what they had not synced is lost. */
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

  /** More than between two snapshots, which are written too. */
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

  /** Waits until it has ended for its disk, and has said so. */
  private static Wound halted(Scene scene, String victim, String how, SeenWound.Healing again)
      throws Exception {
    scene.letGo(); // who is held writes nothing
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
