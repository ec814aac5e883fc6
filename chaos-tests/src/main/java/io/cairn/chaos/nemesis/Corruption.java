package io.cairn.chaos.nemesis;

import io.cairn.chaos.faults.disk.Damage;
import io.cairn.localcluster.Await;
import io.cairn.process.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.Random;

/**
 * Kills a coordinator, damages one of its Raft files, and restarts it. The coordinator must refuse
 * to start. Healing rebuilds its Raft files from the other coordinators. Half of the time, the
 * chosen coordinator is the leader.
 */
record Corruption(String name, Damage damage, Damage.Target target) implements Nemesis {
  /**
   * How long to wait until the coordinator has a file of the kind that is to be damaged. A Raft
   * snapshot takes longest to appear, because one is written only once a minute.
   */
  private static final Duration WRITTEN_WITHIN = Duration.ofSeconds(90);

  private static final Duration DECIDED_WITHIN = Duration.ofSeconds(60);
  private static final int TRIES = 20;

  /** The kinds of file that every coordinator has. */
  static final List<Damage.Target> TARGETS =
      List.of(Damage.Target.RAFT_LOG, Damage.Target.VOTE, Damage.Target.SNAPSHOT);

  private static final String RAFT = "raft";

  @Override
  public BlastRadius blastRadius() {
    return BlastRadius.COORDINATORS;
  }

  @Override
  public Fault inject(Cluster cluster, Random random) throws Exception {
    String victim = Victims.anyCoordinator(cluster, random);
    Path data = cluster.directory(victim);
    try {
      Await.until(
          WRITTEN_WITHIN, () -> !target.files(data).isEmpty(), () -> victim + " has " + target);
    } catch (AssertionError e) {
      throw new InjectionFailed(String.valueOf(e.getMessage()));
    }
    String led = cluster.leader().equals(victim) ? ", which led," : "";
    for (int tried = 1; tried <= TRIES; tried++) {
      cluster.kill(victim);
      List<Path> files = target.files(data);
      Path file = files.get(random.nextInt(files.size()));
      damage.inject(file, random);
      cluster.start(victim);
      if (refuses(cluster, victim)) {
        String evidence = "%s%s refuses to start after %s in %s, try %d: %s";
        return new InjectedFault(
            evidence.formatted(
                victim, led, damage, data.relativize(file), tried, lastLogLine(cluster, victim)),
            true,
            () -> rebuild(cluster, victim, data));
      }
      awaitEqual(cluster, victim + " serves after " + damage + " in " + file);
    }
    throw new InjectionFailed(
        "none of "
            + TRIES
            + " attempts to damage "
            + target
            + " of "
            + victim
            + " prevented its start");
  }

  /**
   * Returns whether the coordinator refuses to start. It may start normally if the damage hit
   * unused bytes, such as padding.
   */
  private static boolean refuses(Cluster cluster, String victim) throws IOException {
    OptionalInt[] code = {OptionalInt.empty()};
    Await.until(
        DECIDED_WITHIN,
        () -> {
          code[0] = cluster.exitCode(victim);
          return code[0].isPresent() || cluster.serves(victim);
        },
        () -> victim + " serves or exits");
    if (code[0].isPresent() && code[0].getAsInt() != ExitCode.DATA_DAMAGED) {
      throw new AssertionError(
          "%s, whose disk is damaged, ends with code %d instead of %d: %s"
              .formatted(
                  victim, code[0].getAsInt(), ExitCode.DATA_DAMAGED, lastLogLine(cluster, victim)));
    }
    return code[0].isPresent();
  }

  /** Checks that a coordinator that started despite the damage has the same state as the others. */
  private static void awaitEqual(Cluster cluster, String what) {
    Await.value(
        DECIDED_WITHIN,
        () -> cluster.admin().health(),
        health -> health.status().equals("ok"),
        what + ", and has the state of the others");
  }

  /**
   * Rebuilds the coordinator as the manual describes: moves its Raft directory away and restarts
   * it.
   */
  private static void rebuild(Cluster cluster, String victim, Path data) throws Exception {
    int number = 1;
    while (Files.exists(data.resolve(RAFT + ".damaged-" + number))) {
      number++;
    }
    Files.move(data.resolve(RAFT), data.resolve(RAFT + ".damaged-" + number));
    cluster.start(victim);
  }

  private static String lastLogLine(Cluster cluster, String victim) throws IOException {
    List<String> lines = cluster.log(victim);
    return lines.isEmpty()
        ? "its log is empty"
        // The log line has advice for the user after a semicolon. Omit that advice here.
        : lines.get(lines.size() - 1).replaceFirst(";.*", "");
  }
}
