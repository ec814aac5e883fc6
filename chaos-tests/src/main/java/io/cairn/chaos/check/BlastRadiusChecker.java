package io.cairn.chaos.check;

import io.cairn.chaos.nemesis.BlastRadius;
import java.util.ArrayList;
import java.util.List;

/**
 * Checks that each injected fault affects only the parts of the cluster that its {@link
 * BlastRadius} allows. A fault of the coordinators must not abort a checkpoint or restart a task. A
 * fault of the blob store must not restart a task.
 */
public final class BlastRadiusChecker {
  private BlastRadiusChecker() {}

  public static Verdict judge(List<Round> rounds) {
    List<String> violations = new ArrayList<>();
    long checkpoints = 0;
    for (Round round : rounds) {
      String where =
          "round %d, %s, %s: ".formatted(round.number(), round.nemesis(), round.moment());
      if (!round.hit() || round.blastRadius() == BlastRadius.AGENTS) {
        continue;
      }
      for (Round.Attempts job : round.attempts()) {
        if (job.after() != job.before()) {
          violations.add(
              where
                  + "tasks of %s were restarted, attempt %d became %d"
                      .formatted(job.job(), job.before(), job.after()));
        }
        if (round.blastRadius() == BlastRadius.COORDINATORS && job.aborted() != 0) {
          violations.add(
              where + "%d checkpoints of %s were aborted".formatted(job.aborted(), job.job()));
        }
      }
      for (Round.PendingCheckpoint pending : round.checkpoints()) {
        checkpoints++;
        if (round.blastRadius() == BlastRadius.COORDINATORS && !pending.completed()) {
          violations.add(
              where
                  + "checkpoint %d of %s, which had %d of %d acks, became %s"
                      .formatted(
                          pending.checkpoint(),
                          pending.job(),
                          pending.acks(),
                          pending.tasks(),
                          pending.outcome()));
        }
      }
    }
    return Verdict.of("coordinator faults abort and restart nothing", checkpoints, violations);
  }
}
