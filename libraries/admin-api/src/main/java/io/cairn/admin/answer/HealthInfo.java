package io.cairn.admin.answer;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The answer of {@code GET /health}.
 *
 * @param status whether the coordinators agree: ok, degraded or diverged
 * @param verdict the severity of the worst alarm: ok, warning or critical
 * @param alarms the alarms, the most severe first
 * @param moreAlarms the number of alarms that are not listed
 * @param id the coordinator that answers
 * @param leader the leader's id; empty if none is known
 * @param index the log index at which the replicas were compared
 * @param churn absent unless the leader changes too often
 */
public record HealthInfo(
    String status,
    String verdict,
    List<AlarmInfo> alarms,
    int moreAlarms,
    String id,
    String leader,
    long term,
    long index,
    String stateHash,
    @JsonInclude(NON_NULL) @Nullable Churn churn,
    List<MemberHealth> members) {
  /** Returns whether all coordinators agree and no alarm is critical. */
  public boolean healthy() {
    return status.equals("ok") && !verdict.equals("critical");
  }
}
