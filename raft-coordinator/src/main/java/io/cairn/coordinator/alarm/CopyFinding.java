package io.cairn.coordinator.alarm;

import io.cairn.coordinator.leader.placement.JobCopies;
import io.cairn.coordinator.leader.placement.Standby;
import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobChange;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.PendingRescale;
import io.cairn.coordinator.state.model.PendingUpgrade;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.rules.slots.Slots;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A problem that a job's standbys or its move have at this moment. {@link CopyTroubles} raises an
 * alarm if the problem lasts. This class has no side effects.
 *
 * <p>The page docs/internals/words.md defines standbys and moves.
 *
 * @param next the remedy
 * @param uncopiedBytes the bytes left to download if the finding is about a standby's initial
 *     download, and otherwise 0. An initial download is a problem only if this amount stops
 *     changing
 */
record CopyFinding(AlarmKind kind, String what, String why, String next, long uncopiedBytes) {
  private CopyFinding(AlarmKind kind, String what, String why, String next) {
    this(kind, what, why, next, 0);
  }

  /** Returns at most one finding of each kind. */
  static List<CopyFinding> of(ClusterState state, JobState job, CopyStatus status) {
    return Stream.of(
            missing(status),
            failing(status).or(() -> firstCopy(status)),
            behind(status),
            sameZone(state, job, status),
            Optional.ofNullable(status.move()).flatMap(move -> move(state, job, move)))
        .flatMap(Optional::stream)
        .toList();
  }

  private static Optional<CopyFinding> missing(CopyStatus status) {
    return about(
        status,
        standby -> standby.state() == Standby.State.MISSING,
        (tasks, first) ->
            new CopyFinding(
                AlarmKind.STANDBY_MISSING,
                "no standby for " + tasks,
                "no other agent has a free slot and free disk space",
                "start another agent, or raise the slots of the others"));
  }

  private static Optional<CopyFinding> failing(CopyStatus status) {
    return about(
        status,
        standby -> !standby.trouble().isEmpty(),
        (tasks, first) ->
            new CopyFinding(
                AlarmKind.STANDBY_CANNOT_COPY,
                "cannot copy the state of " + tasks,
                "agent " + first.agent() + ": " + first.trouble(),
                diskAndStore(first)));
  }

  private static Optional<CopyFinding> firstCopy(CopyStatus status) {
    Predicate<Standby> copying =
        standby -> standby.state() == Standby.State.COPYING && standby.missingBytes() > 0;
    long uncopied =
        status.standbys().stream().filter(copying).mapToLong(Standby::missingBytes).sum();
    return about(
        status,
        copying,
        (tasks, first) ->
            new CopyFinding(
                AlarmKind.STANDBY_CANNOT_COPY,
                "cannot copy the state of " + tasks,
                "the first copy on agent " + first.agent() + " makes no progress",
                diskAndStore(first),
                uncopied));
  }

  private static String diskAndStore(Standby standby) {
    return "check the disk of " + standby.agent() + ", and its access to the blob store";
  }

  private static Optional<CopyFinding> behind(CopyStatus status) {
    return about(
        status,
        standby -> standby.state() == Standby.State.BEHIND && standby.trouble().isEmpty(),
        (tasks, first) ->
            new CopyFinding(
                AlarmKind.STANDBY_BEHIND,
                "the standby is behind for " + tasks,
                "agent " + first.agent() + " downloads more slowly than the job uploads",
                "raise copyBytesPerSecond of " + first.agent() + ", or check its network"));
  }

  /**
   * Reports standbys that are in the same zone as their tasks. A cluster with only one zone has no
   * better place for a standby, so nothing is reported there.
   */
  private static Optional<CopyFinding> sameZone(
      ClusterState state, JobState job, CopyStatus status) {
    return about(
            status,
            Standby::sameZone,
            (tasks, first) ->
                new CopyFinding(
                    AlarmKind.STANDBY_SAME_ZONE,
                    "the standby is in the same zone for " + tasks,
                    "no agent outside the zone of " + first.owner() + " has room",
                    "start an agent in another zone, or raise the slots there"))
        .filter(finding -> hasSeveralZones(state, job));
  }

  private static boolean hasSeveralZones(ClusterState state, JobState job) {
    return state.agents().entries().values().stream()
            .filter(agent -> agent.serves(job))
            .map(AgentState::zoneOrHost)
            .distinct()
            .count()
        > 1;
  }

  private static Optional<CopyFinding> move(
      ClusterState state, JobState job, JobCopies.MoveProgress move) {
    JobChange change = JobChange.nextMove(state, job);
    boolean rescale = change instanceof PendingRescale;
    String other = change instanceof PendingUpgrade ? "upgrade" : "move off a draining agent";
    String what = "its " + (rescale ? "rescale" : other) + " waits";
    if (!move.fits()) {
      String next =
          "start another agent"
              + (rescale ? ", or rescale the job to its present parallelism" : undrain(state, job));
      return Optional.of(
          new CopyFinding(AlarmKind.MOVE_WAITS, what, "the agents have too few free slots", next));
    }
    String next = "check that agent's disk, and its access to the blob store";
    return move.trouble().isEmpty()
        ? Optional.empty()
        : Optional.of(new CopyFinding(AlarmKind.MOVE_WAITS, what, move.trouble(), next));
  }

  private static String undrain(ClusterState state, JobState job) {
    for (Placement place : Slots.of(job)) {
      AgentState agent = state.agent(place.agent());
      if (agent != null && agent.drain() != null) {
        return ", or 'cairn agent undrain " + agent.id() + "'";
      }
    }
    return "";
  }

  /**
   * Describes the standbys that have a problem, if there are any.
   *
   * @param finding gets a text such as {@code count/3 and 2 more}, and the first such standby
   */
  private static Optional<CopyFinding> about(
      CopyStatus status,
      Predicate<Standby> affected,
      BiFunction<String, Standby, CopyFinding> finding) {
    List<Standby> found = status.standbys().stream().filter(affected).toList();
    String more = found.size() > 1 ? " and " + (found.size() - 1) + " more" : "";
    return found.stream()
        .findFirst()
        .map(first -> finding.apply(first.tasks().get(0) + more, first));
  }
}
