package io.cairn.admin.answer;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_DEFAULT;
import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_EMPTY;
import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An agent. Each start of the agent's process is a new <em>incarnation</em>, and only the newest
 * one is shown.
 *
 * @param since when the agent registered, in milliseconds since 1970. For a LOST agent, it is the
 *     time when the agent was lost
 * @param zone the failure domain that the agent names; absent if it names none
 * @param usedSlots the number of slots that are taken. From format level 8 on, a whole operator
 *     chain takes only one slot
 * @param tasks the number of tasks that run on the agent or are being deployed there
 * @param exclusions why the cluster keeps tasks away from the agent; empty if it does not
 * @param release the release that the agent has told the leader; only in {@code GET /agents}, and
 *     absent before 0.6.0
 * @param pool the agent's pool; absent for the default pool
 */
public record AgentInfo(
    String id,
    long incarnation,
    String state,
    String host,
    int port,
    @JsonInclude(NON_EMPTY) String zone,
    int slots,
    int usedSlots,
    int tasks,
    @JsonInclude(NON_DEFAULT) long since,
    @JsonInclude(NON_NULL) @Nullable Drain drain,
    List<Exclusion> exclusions,
    @JsonInclude(NON_EMPTY) String release,
    @JsonInclude(NON_EMPTY) String pool) {

  /**
   * The cluster's decision that the agent is sick.
   *
   * @param symptom disk, store, threads, links, snapshots or failures
   * @param evidence what the leader has seen, for people
   * @param job the id of the only job that avoids the agent, or 0 if all jobs do
   * @param since when the agent was excluded, in milliseconds since 1970
   */
  public record Exclusion(String symptom, String evidence, long job, long since) {}

  /** Who asked for an agent to be drained, and when, in milliseconds since 1970. */
  public record Drain(String who, long since) {}

  /** Returns the state for people, which is EXCLUDED for a REGISTERED agent that all jobs avoid. */
  public String shownState() {
    return state.equals("REGISTERED") && exclusions.stream().anyMatch(one -> one.job() == 0)
        ? "EXCLUDED"
        : state;
  }
}
