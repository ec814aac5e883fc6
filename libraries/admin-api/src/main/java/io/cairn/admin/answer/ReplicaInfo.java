package io.cairn.admin.answer;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The answer of {@code GET /replica}, which is what one coordinator knows about itself. The
 * coordinators fetch it from each other to check the cluster's health.
 *
 * @param clusterId empty until the replica has applied the first entry of the log
 * @param empty whether the replica's log is empty
 * @param rebuilding whether the replica began with an empty disk, and may not vote yet
 * @param heldEntry the entry of the log at which the replica waits, because it may be refused
 * @param leader the leader's id; empty if none is known
 * @param hashWithoutTexts the hash of the state at the applied index, without its texts for people;
 *     empty if the coordinator runs a release before 0.5.0
 * @param formatLevel the highest format level that this coordinator can read
 * @param release the release that the coordinator runs; empty before 0.6.0
 * @param waitsLongerMillis by how much the coordinator has extended its timeouts because of
 *     overload
 * @param wallMillis the coordinator's clock, in milliseconds since 1970
 * @param voters the Raft addresses of the voters
 * @param members the Raft addresses of all members
 * @param asked the state at the log index that the request named
 */
public record ReplicaInfo(
    String id,
    String raft,
    String clusterId,
    boolean empty,
    boolean rebuilding,
    @Nullable HeldEntry heldEntry,
    String leader,
    long term,
    long appliedIndex,
    long lastLogIndex,
    String stateHash,
    String hashWithoutTexts,
    int formatLevel,
    String release,
    long waitsLongerMillis,
    long wallMillis,
    @JsonUnwrapped Observations observations,
    List<String> voters,
    List<String> members,
    @JsonUnwrapped @Nullable Asked asked) {
  /** The hashes of the state at a log index. A hash is null if the replica does not know it. */
  public record Asked(
      long askedIndex, @Nullable String askedHash, @Nullable String askedHashWithoutTexts) {}

  /**
   * The facts that only this coordinator can observe. Only the leader knows those about jobs and
   * agents.
   */
  public record Observations(
      @Nullable Trouble storeTrouble,
      @Nullable WrongStore wrongStore,
      @Nullable Trouble diskTrouble,
      List<Standstill> standstills,
      List<JobTrouble> jobTroubles,
      List<FailedLink> failedLinks,
      List<RefusedAgent> refusedAgents,
      List<AgentTrouble> agentTroubles,
      List<UploadTrouble> uploadTroubles,
      @Nullable Trouble deletionTrouble,
      List<UnreadableFile> unreadableFiles,
      List<ExpiredPeer> expiredPeers,
      List<ProbeResult> probes,
      List<Degradation> storeWarnings) {}

  /**
   * A trouble of a store that can still be used, such as a DataNode that is avoided.
   *
   * @param subject the server or the directory
   * @param next the remedy
   */
  public record Degradation(String subject, String what, String why, String next) {}

  /**
   * What the coordinator's probes of one resource have shown. Releases before 0.6.0 report none.
   *
   * @param symptom disk, store or threads
   * @param troubleMillis how long the present trouble has lasted, or 0 if there is none
   * @param failingMillis the part of that time in which probes failed, less the part in which they
   *     passed
   * @param healthyMillis how long probes have passed without a failure
   */
  public record ProbeResult(
      String symptom, long troubleMillis, long failingMillis, long healthyMillis, String why) {}

  /**
   * A problem with the coordinator's disk or with the blob store.
   *
   * @param forMillis how long it has lasted; this is a duration because the clocks of coordinators
   *     may differ
   * @param why the description, for people
   */
  public record Trouble(long forMillis, String why) {}

  /** An entry of the log, and the coordinator that must decide which of its events are refused. */
  public record HeldEntry(long index, String proposer) {}

  /**
   * A configured blob store that is not the cluster's.
   *
   * @param changed whether the coordinator has seen the cluster's checkpoints under another root
   * @param mayLead whether it may lead nevertheless, because the cluster has no checkpoints
   * @param next the remedy
   */
  public record WrongStore(
      String store, boolean changed, boolean mayLead, String why, String next) {}

  /**
   * A stalled job.
   *
   * @param why an explanation that begins with the name of the task that causes the stall
   */
  public record Standstill(String job, long forMillis, String why) {}

  /**
   * A failed connection between two agents. {@code address} is where the agent {@code from} tried
   * to reach the agent {@code to}.
   */
  public record FailedLink(String from, String to, String address, long forMillis, String why) {}

  /**
   * A refused agent.
   *
   * @param why the reason for the refusal, followed by a colon and the remedy
   */
  public record RefusedAgent(String agent, long forMillis, String why) {}

  /**
   * An agent that lacks memory or disk space, has crashed, or is sick.
   *
   * @param kind MEMORY, HEAP, CRASH or TASK for a process that has ended, DISK for a full disk, or
   *     SICK for a sick agent that is not excluded
   * @param forMillis how long ago the process ended; 0 for the other kinds
   * @param jobs the names of the jobs that may have ended the process, or that use the disk
   */
  public record AgentTrouble(
      String agent, String kind, long forMillis, String why, List<String> jobs) {}

  /** The upload error of one job. */
  public record UploadTrouble(String job, String why) {}

  /**
   * Why a file that a job's checkpoints need is of no use.
   *
   * @param kind STATE for a segment, CODE for a jar, or METADATA
   * @param replaced whether the job has recovered from the loss
   */
  public record UnreadableFile(String job, String why, String kind, boolean replaced) {}

  /** A peer with an expired certificate. */
  public record ExpiredPeer(String kind, String id, String end) {}
}
