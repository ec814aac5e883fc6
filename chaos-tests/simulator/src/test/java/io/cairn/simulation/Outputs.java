package io.cairn.simulation;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What sinks have made visible: no gap and no overlap, at another number of lanes neither.
 *
 * <p>A lane is one of so many sinks, since a certain cut. When the job gets another parallelism,
 * other sinks commit what the older ones had prepared; so output is followed by lane and not by
 * task. New lanes make nothing visible before the older ones have come to their end.
 *
 * <p>Output is followed across all jobs of one {@linkplain NameCheck history} of a name.
 */
final class Outputs {
  private final World world;
  private final NameCheck names;
  private final Map<Lane, LaneOutput> visible = new HashMap<>();
  private final Map<Lane, Position> ends = new HashMap<>();
  private final Set<String> seen = new HashSet<>();

  /** The attempt that has prepared each transaction which is not committed yet, by job. */
  private final Map<Long, Map<Position.Output, Long>> prepared = new HashMap<>();

  private final Set<String> rolledBack = new HashSet<>();

  /**
   * One of so many sinks of a job.
   *
   * @param since where the job stood when it got so many
   */
  record Lane(long job, int number, int lanes, Position since) {}

  Outputs(World world, NameCheck names) {
    this.world = world;
    this.names = names;
  }

  private Lane inHistory(Lane lane) {
    return new Lane(names.historyOf(lane.job()), lane.number(), lane.lanes(), lane.since());
  }

  /** A user has accepted that the job goes back once, and repeats output. */
  void mayGoBack(long job) {
    names.mayGoBack(job);
  }

  /** A sink has made output durable, but not visible. */
  void prepared(long job, long attempt, Position.Output output) {
    prepared.computeIfAbsent(job, first -> new HashMap<>()).put(output, attempt);
    // A later job may take the same checkpoint id at the same positions.
    rolledBack.remove(names.historyOf(job) + ":" + output);
  }

  /** A sink restores a checkpoint, and rolls back what earlier attempts have prepared after it. */
  void restored(long job, long attempt, long checkpoint, int lane) {
    prepared
        .getOrDefault(job, Map.of())
        .forEach(
            (output, by) -> {
              if (by < attempt && output.checkpoint() > checkpoint && output.lane() == lane) {
                rolledBack.add(names.historyOf(job) + ":" + output);
              }
            });
  }

  /** A job that begins from what another one left goes on with the other's lane there. */
  void begins(Lane lane, Position from) {
    if (names.beginOf(lane.job()) == names.beginOf(names.historyOf(lane.job()))) {
      visible.putIfAbsent(inHistory(lane), new LaneOutput(from));
    }
  }

  /** The job has other lanes from there on: this one has to make visible all up to there. */
  void ends(Lane lane, Position at) {
    ends.put(inHistory(lane), at);
  }

  /** A user has dropped sinks that have not made all visible up to there. Others begin there. */
  void dropped(long job, Position at) {
    long history = names.historyOf(job);
    ends.entrySet().removeIf(end -> end.getKey().job() == history && end.getValue().equals(at));
  }

  /** A sink makes output visible. */
  void committed(long job, Position.Output output) {
    String transaction = names.historyOf(job) + ":" + output;
    prepared.getOrDefault(job, new HashMap<>()).remove(output);
    if (!seen.add(transaction)) {
      world.count("sink commits again");
      return;
    }
    world.count("sink commits");
    Violation.unless(
        !rolledBack.contains(transaction),
        "job %d commits %s, which a restart has rolled back",
        job,
        output);
    Lane lane = inHistory(new Lane(job, output.lane(), output.lanes(), output.since()));
    if (!visible.containsKey(lane)) {
      mustNotRepeatOthers(lane);
      olderMustBeAtTheirEnd(lane);
    }
    LaneOutput before = visible.computeIfAbsent(lane, fresh -> new LaneOutput(fresh.since()));
    Violation.unless(
        before.endsAt(output.from())
            || world.exempt(
                Exemption.REPEATED_OUTPUT, before.mayGoBackTo(output.from(), names.consents(job))),
        "%s has made visible all up to %s, and now commits %s",
        lane,
        before.visible(),
        output);
    before.add(output);
  }

  private void mustNotRepeatOthers(Lane fresh) {
    visible.forEach(
        (lane, reached) -> {
          boolean sibling = lane.lanes() == fresh.lanes() && lane.since().equals(fresh.since());
          Violation.unless(
              lane.job() != fresh.job()
                  || sibling
                  || reached.visible().isWithin(fresh.since())
                  || world.exempt(Exemption.REPEATED_OUTPUT, names.consents(fresh.job()) > 0),
              "%s has made visible all up to %s, and now %s begins before that",
              lane,
              reached.visible(),
              fresh);
        });
  }

  private void olderMustBeAtTheirEnd(Lane fresh) {
    ends.forEach(
        (lane, end) -> {
          if (lane.job() == fresh.job() && end.equals(fresh.since()) && !lane.equals(fresh)) {
            LaneOutput reached = visible.getOrDefault(lane, new LaneOutput(lane.since()));
            world.count("lanes end where others begin");
            Violation.unless(
                isAt(lane, reached, end),
                "%s ends at %s where the job got other lanes, and has made visible all up to %s",
                lane,
                end,
                reached.visible());
          }
        });
  }

  /** The job has ended its input there: each of its sinks has made all visible. */
  void finished(long job, int lanes, List<Position> end) {
    for (int number = 0; number < lanes; number++) {

      Position at = end.get(number);
      Violation.unless(
          hasReached(job, number, lanes, at),
          "job %d is FINISHED at %s, and its sink %d of %d has not made all visible",
          job,
          at,
          number,
          lanes);
    }
  }

  /** Returns whether one of so many sinks has made all visible up to there. */
  boolean hasReached(long job, int number, int lanes, Position at) {
    long history = names.historyOf(job);
    return visible.entrySet().stream()
        .filter(each -> each.getKey().job() == history)
        .filter(each -> each.getKey().number() == number && each.getKey().lanes() == lanes)
        .anyMatch(each -> isAt(each.getKey(), each.getValue(), at));
  }

  /** A lane that has gone back may have made more visible before. It may never have less. */
  private boolean isAt(Lane lane, LaneOutput output, Position end) {
    return output.endsAt(end)
        || world.exempt(
            Exemption.REPEATED_OUTPUT,
            names.consents(lane.job()) > 0 && end.isWithin(output.visible()));
  }
}
