package io.cairn.cli.chaos;

import io.cairn.cli.cluster.LocalCluster;
import io.cairn.process.launch.Signal;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * What is done to a process: it is killed and started again, or stands still for a while.
 *
 * @param victim an agent or a coordinator
 * @param kill SIGKILL, else SIGSTOP
 * @param millis until it is started again, or goes on
 */
record Blow(String victim, boolean kill, long millis) {
  /** Longer than an agent's lease, so that now and then its tasks are given to others. */
  private static final int LONGEST_PAUSE_MILLIS = 12_000;

  private static final int LONGEST_ABSENCE_MILLIS = 3_000;

  /** Any process of a cluster is as likely as another. */
  static Blow draw(Random random, LocalCluster cluster) {
    List<String> all = new ArrayList<>(cluster.coordinators());
    all.addAll(cluster.agents());
    boolean kill = random.nextInt(3) > 0;
    int longest = kill ? LONGEST_ABSENCE_MILLIS : LONGEST_PAUSE_MILLIS;
    return new Blow(all.get(random.nextInt(all.size())), kill, random.nextInt(longest));
  }

  void strike(LocalCluster cluster) throws IOException, InterruptedException {
    if (kill) {
      cluster.kill(victim);
    } else {
      cluster.signal(victim, Signal.STOP);
    }
  }

  void mend(LocalCluster cluster) throws IOException, InterruptedException {
    if (kill) {
      cluster.restart(victim);
    } else {
      cluster.signal(victim, Signal.CONT);
    }
  }

  @Override
  public String toString() {
    return kill
        ? "%s is killed, and started again after %.1f s".formatted(victim, millis / 1e3)
        : "%s stands still for %.1f s".formatted(victim, millis / 1e3);
  }
}
