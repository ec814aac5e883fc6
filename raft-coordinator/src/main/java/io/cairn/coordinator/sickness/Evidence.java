package io.cairn.coordinator.sickness;

import io.cairn.coordinator.state.member.Symptom;
import io.cairn.process.health.Reading;
import java.util.List;
import java.util.Map;

/**
 * What is known about the members of one kind, which are either agents or coordinators.
 *
 * @param members the members that are in contact
 * @param links the links between them that fail
 * @param failures the recent failures of tasks
 * @param writes whether the blob store takes the leader's writes; it is tested only while an upload
 *     stalls
 * @param patienceMillis how long a trouble must last before it counts as sickness
 */
public record Evidence(
    List<Member> members,
    List<Link> links,
    List<Failures> failures,
    Reading writes,
    long patienceMillis) {

  /**
   * One member.
   *
   * @param pool the members of one pool are peers
   * @param probes the results of its own probes
   * @param full whether its disk is nearly full
   * @param excluded whether it is excluded for all jobs, or a user has only just lifted that
   * @param stalls by job id, the snapshots on its disk that are overdue in the blob store
   * @param uploadedMillis the request time of the newest checkpoint for which it is known to have
   *     uploaded a file, or -1
   */
  public record Member(
      String id,
      String pool,
      Map<Symptom, Reading> probes,
      boolean full,
      boolean excluded,
      Map<Long, Stall> stalls,
      long uploadedMillis) {
    /** Creates a member that has only its probes, as a coordinator does. */
    public Member(String id, Map<Symptom, Reading> probes) {
      this(id, "", probes, false, false, Map.of(), -1);
    }

    /** Returns the result of one probe, which is {@link Reading#UNKNOWN} if it has none. */
    public Reading probe(Symptom symptom) {
      return probes.getOrDefault(symptom, Reading.UNKNOWN);
    }
  }

  /**
   * Snapshots that do not reach the blob store.
   *
   * @param sinceMillis an upload for a checkpoint that was requested before this time proves
   *     nothing
   */
  public record Stall(long millis, long sinceMillis, String why) {}

  /** A link, and for how long it has failed while both its members were in contact. */
  public record Link(String from, String to, long millis, String why) {}

  /**
   * Equal failures of one job.
   *
   * @param places the agent of each failure
   * @param lastChance whether the job has no restart left for a further failure
   * @param curedElsewhere whether the job has since run well without those agents
   */
  public record Failures(
      long job, String operator, List<String> places, boolean lastChance, boolean curedElsewhere) {}
}
