package io.cairn.cli.chaos;

import io.cairn.localcluster.LocalCluster;
import io.cairn.process.launch.Signal;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * A fault that is injected into one process. The process is either killed and restarted, or paused
 * for a while.
 *
 * @param victim the id of an agent or a coordinator
 * @param kill true for SIGKILL, false for SIGSTOP
 * @param millis the time until the process is restarted or resumed
 */
record ProcessFault(String victim, boolean kill, long millis) {
  /**
   * The longest pause. It exceeds the lease that an agent holds from the coordinators, so that a
   * paused agent is sometimes declared lost and loses its tasks.
   */
  private static final int LONGEST_PAUSE_MILLIS = 12_000;

  private static final int LONGEST_ABSENCE_MILLIS = 3_000;

  /** Chooses a random fault. Every coordinator and agent is equally likely to be the victim. */
  static ProcessFault draw(Random random, LocalCluster cluster) {
    List<String> all = new ArrayList<>(cluster.coordinators());
    all.addAll(cluster.agents());
    boolean kill = random.nextInt(3) > 0;
    int longest = kill ? LONGEST_ABSENCE_MILLIS : LONGEST_PAUSE_MILLIS;
    return new ProcessFault(all.get(random.nextInt(all.size())), kill, random.nextInt(longest));
  }

  void inject(LocalCluster cluster) throws IOException, InterruptedException {
    if (kill) {
      cluster.kill(victim);
    } else {
      cluster.signal(victim, Signal.STOP);
    }
  }

  void recover(LocalCluster cluster) throws IOException, InterruptedException {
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
        : "%s is paused for %.1f s".formatted(victim, millis / 1e3);
  }
}
