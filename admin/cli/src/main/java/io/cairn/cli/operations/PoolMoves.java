package io.cairn.cli.operations;

import io.cairn.admin.AdminClient;
import io.cairn.admin.AdminException;
import io.cairn.admin.answer.JobInfo;
import io.cairn.cli.CliException;
import io.cairn.cli.changes.ChangeWatch;
import io.cairn.process.ExitCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Carries out the moves of a {@link PoolPlan}, one job at a time.
 *
 * @param seconds how long a move may make no progress
 * @param notes receives a line about each move
 */
record PoolMoves(AdminClient client, int seconds, Consumer<String> notes) {
  /**
   * Returns the moves that were made. One that the cluster refuses is left out, because its job or
   * its agents have changed since the plan was made.
   *
   * @throws CliException if a job does not run after its move, so that no further job is harmed
   */
  List<PoolPlan.Move> run(List<PoolPlan.Move> moves) throws InterruptedException {
    List<PoolPlan.Move> made = new ArrayList<>();
    for (PoolPlan.Move move : moves) {
      try {
        client.job(move.job().id()).moveToSlots(move.slots());
      } catch (AdminException e) {
        if (!e.isRefusal() || e.isForbidden()) {
          throw e;
        }
        notes.accept(move.job().name() + " stays: " + e.getMessage());
        continue;
      }
      JobInfo job = new ChangeWatch(client, seconds, notes).moved(move.job().id());
      if (!Set.of("RUNNING", "FINISHED", "CANCELLED").contains(job.state())) {
        throw new CliException(
            ExitCode.FAILED,
            "%s is %s after its move, so no further job is moved; see 'cairn job show %1$s'"
                .formatted(job.name(), job.state()));
      }
      notes.accept("moved " + line(move));
      made.add(move);
    }
    return made;
  }

  static String line(PoolPlan.Move move) {
    return move.job().name() + " from " + shown(move.job().slots()) + " to " + shown(move.slots());
  }

  /** Returns a text such as {@code a1=2 a2=1}. */
  static String shown(Map<String, Integer> slots) {
    return slots.entrySet().stream().map(Object::toString).collect(Collectors.joining(" "));
  }
}
