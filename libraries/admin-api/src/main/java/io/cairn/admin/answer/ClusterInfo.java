package io.cairn.admin.answer;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_EMPTY;
import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The answer of {@code GET /cluster}.
 *
 * @param id the id of the coordinator that answers
 * @param leader the leader, or null if none is known
 * @param stateHash the hash of the replicated state, as 16 hexadecimal digits. All replicas have
 *     the same hash at the same log index, from format level 13 on
 * @param formatLevel the version of the data formats that the cluster uses. Every coordinator and
 *     agent can read this version
 * @param newestFormatLevel the highest such version that this coordinator can read
 * @param churn a report that the leader changes too often, or null if it does not
 * @param blobStore the root of the blob store, from which the CLI reads checkpoints
 */
public record ClusterInfo(
    String clusterId,
    String id,
    @Nullable Leader leader,
    long term,
    long appliedIndex,
    String stateHash,
    int formatLevel,
    int newestFormatLevel,
    @JsonInclude(NON_NULL) @Nullable Churn churn,
    @JsonInclude(NON_EMPTY) String blobStore,
    List<Member> members,
    List<AgentInfo> agents) {
  /** The leader, with the address of its HTTP API. */
  public record Leader(String id, long term, String admin) {}

  /** A coordinator, with its three addresses. */
  public record Member(String id, String raft, String session, String admin, boolean leader) {}

  /** Returns the leader's id, or an empty string if no leader is known. */
  public String leaderId() {
    return leader == null ? "" : leader.id();
  }
}
