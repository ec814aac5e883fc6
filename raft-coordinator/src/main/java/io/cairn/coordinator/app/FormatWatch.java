package io.cairn.coordinator.app;

import io.cairn.admin.answer.ReplicaInfo;
import io.cairn.coordinator.cluster.Cluster;
import io.cairn.coordinator.cluster.PeerClient;
import io.cairn.coordinator.leader.agents.AgentLiveness;
import io.cairn.coordinator.replication.ClusterMember;
import io.cairn.coordinator.replication.Term;
import io.cairn.coordinator.state.event.MemberEvent;
import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.model.AgentStatus;
import io.cairn.process.FaultHandler;
import io.cairn.process.threads.Repeated;
import io.cairn.protocol.FormatLevel;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Raises the cluster's {@link FormatLevel}, the version of the data formats in use, once every
 * coordinator and agent supports a higher level. Only the leader does that. A process that does not
 * answer is assumed not to support the higher level.
 *
 * <p>It also stops a coordinator that was started beside one that is too old for a rolling upgrade.
 * As the leader, it would raise the level at once, and so halt the old ones for good.
 *
 * <p>The check runs on its own thread, because it waits for the answers of the other coordinators.
 */
final class FormatWatch {
  private static final Logger LOG = LoggerFactory.getLogger(FormatWatch.class);

  /**
   * The interval between two checks. It is short, so that a new cluster reaches the newest level
   * before a user's command needs that level. Frequent checks are cheap. Once the cluster is at the
   * newest level, a check sends no request. During an upgrade, a check stops at the first
   * coordinator that still runs an older release.
   */
  private static final long PERIOD_MILLIS = 500;

  private static final Duration ANSWER = Duration.ofSeconds(3);

  private final Cluster cluster;
  private final AgentLiveness agents;
  private final PeerClient peers;
  private final FaultHandler faults;

  FormatWatch(Cluster cluster, AgentLiveness agents, PeerClient peers, FaultHandler faults) {
    this.faults = faults;
    this.cluster = cluster;
    this.agents = agents;
    this.peers = peers;
  }

  Repeated.Running start() {
    return new Repeated("look at the format level", this::look)
        .start(cluster.members().selfId() + "-format", PERIOD_MILLIS, PERIOD_MILLIS);
  }

  private void look() {
    try {
      Optional<Term> term = cluster.replica().leadership().readyTerm();
      int level = cluster.replica().state().members().format();
      if (level < FormatLevel.OLDEST_AT_WORK) {
        cluster.members().members().forEach(this::refuseIfTooOld);
      }
      if (term.isEmpty() || level >= cluster.knownFormat()) {
        return;
      }
      int known = Math.min(ofAgents(), ofMembers(level));
      if (known > level) {
        cluster.replica().propose(term.get(), List.of(new MemberEvent.FormatRaised(known))).join();
        LOG.info(
            "the format level is {} from now on: all coordinators and agents support it", known);
      }
    } catch (RuntimeException failed) { // some members do not answer, so try again later
      LOG.debug("the format level cannot be raised now: {}", failed.toString());
    }
  }

  private void refuseIfTooOld(ClusterMember member) {
    boolean tooOld =
        peers
            .get(member.admin(), "replica", ReplicaInfo.class, ANSWER)
            .handle(
                (answer, silent) ->
                    answer != null && answer.formatLevel() < FormatLevel.OLDEST_AT_WORK)
            .join();
    if (tooOld) {
      faults.halt(
          ("coordinator %s runs a release before 0.7.0, beside which this one cannot work; stop all"
                  + " processes before you upgrade them, or upgrade to 0.7.0 first")
              .formatted(member.id()),
          null);
    }
  }

  private int ofAgents() {
    int lowest = cluster.knownFormat();
    for (AgentState agent : cluster.replica().state().agents().values()) {
      if (agent.status() == AgentStatus.REGISTERED) {
        int known = agents.format(agent.id(), agent.incarnation()).orElse(FormatLevel.FIRST);
        lowest = Math.min(lowest, known);
      }
    }
    return lowest;
  }

  /**
   * Asks each coordinator for the highest level that it supports, and returns the lowest answer. As
   * soon as one coordinator supports no level above the current one, the rest are not asked.
   */
  private int ofMembers(int level) {
    int lowest = cluster.knownFormat();
    for (ClusterMember member : cluster.members().members()) {
      if (lowest > level && !member.id().equals(cluster.members().selfId())) {
        ReplicaInfo answer = peers.get(member.admin(), "replica", ReplicaInfo.class, ANSWER).join();
        lowest = Math.min(lowest, FormatLevel.told(answer.formatLevel()));
      }
    }
    return lowest;
  }
}
