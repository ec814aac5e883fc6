package io.cairn.coordinator.alarm;

import io.cairn.admin.answer.ReplicaInfo;
import io.cairn.coordinator.alarm.ReplicaComparison.Answer;
import io.cairn.coordinator.http.Failures;
import io.cairn.coordinator.leader.agents.FailedLinks;
import io.cairn.coordinator.replication.ReplicatedState;
import io.cairn.coordinator.state.model.AgentState;
import io.cairn.process.HostPort;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Reports pairs of agents that cannot connect to each other. Agents list their failed connections
 * in their heartbeats, so only the leader knows of them. This class is thread-safe.
 */
public final class Links {
  private static final int MOST = 100;

  private final ReplicatedState replica;
  private final FailedLinks heard;

  public Links(ReplicatedState replica, FailedLinks heard) {
    this.replica = replica;
    this.heard = heard;
  }

  /** Returns the failed connections. The list is empty unless this coordinator is the leader. */
  public List<ReplicaInfo.FailedLink> failed() {
    List<ReplicaInfo.FailedLink> all = new ArrayList<>();
    for (AgentState from : replica.state().agents().values()) {
      heard
          .of(from, replica.state())
          .forEach(
              (to, link) ->
                  all.add(
                      new ReplicaInfo.FailedLink(
                          from.id().value(),
                          to.value(),
                          HostPort.text(link.host(), link.port()),
                          link.forMillis(),
                          link.why())));
      if (all.size() >= MOST) {
        return all.subList(0, MOST);
      }
    }
    return all;
  }

  /**
   * Returns one alarm for each pair of agents.
   *
   * @param answers the answers of all coordinators
   * @param now the time in milliseconds since 1970, by the {@link LogClock}
   */
  static List<Alarm> alarms(List<Answer> answers, long now) {
    List<Alarm> alarms = new ArrayList<>();
    Set<Set<String>> pairs = new HashSet<>();
    for (ReplicaInfo.FailedLink link :
        Answer.rows(answers, ReplicaInfo.Observations::failedLinks)) {
      if (pairs.add(Set.of(link.from(), link.to()))) {
        alarms.add(
            Alarm.warning(AlarmKind.LINK, link.from(), "does not reach agent " + link.to())
                .because(link.why())
                .since(now - link.forMillis())
                .next(
                    Failures.isOfName(link.why())
                        ? SupervisorAdvice.CHECK_DNS
                        : "open " + link.address() + " to " + link.from()));
      }
    }
    return alarms;
  }
}
