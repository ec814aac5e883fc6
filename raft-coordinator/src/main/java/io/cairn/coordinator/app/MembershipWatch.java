package io.cairn.coordinator.app;

import io.cairn.admin.answer.MembershipInfo;
import io.cairn.admin.answer.ReplicaInfo;
import io.cairn.coordinator.alarm.Founding;
import io.cairn.coordinator.cluster.Cluster;
import io.cairn.coordinator.cluster.PeerClient;
import io.cairn.coordinator.replication.ClusterMember;
import io.cairn.coordinator.replication.Membership;
import io.cairn.process.threads.Repeated;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Acts while this replica knows no leader. What it does depends on the replica's log:
 *
 * <ul>
 *   <li>If the log is empty, this class bootstraps the cluster. It does so only if the
 *       configuration allows bootstrapping and the logs of all other members are empty too.
 *   <li>If the log is not empty, this class asks the other coordinators whether the replica was
 *       removed from the cluster.
 * </ul>
 *
 * <p>The watch runs on its own thread, because it waits for the answers of the other coordinators.
 */
final class MembershipWatch {
  private static final Logger LOG = LoggerFactory.getLogger(MembershipWatch.class);

  private static final long PERIOD_MILLIS = 100;
  private static final long PERIOD_WITH_LEADER_MILLIS = 500;

  /**
   * After this long without a leader, the other coordinators are asked whether this replica was
   * removed. The time is long enough for one failed election and a second attempt.
   */
  private static final Duration SILENCE = Duration.ofSeconds(2);

  /**
   * The timeout for asking another coordinator for its status. On a busy machine, a process that
   * has just started takes seconds to answer.
   */
  private static final Duration ANSWER = Duration.ofSeconds(10);

  /**
   * The timeout for asking another coordinator for the list of members. That coordinator makes a
   * linearizable read, which takes up to 2.9 s.
   */
  private static final Duration SURE_ANSWER = Duration.ofMillis(3_200);

  /** The minimum time before the same warning is logged again. */
  private static final Duration REPEAT = Duration.ofSeconds(30);

  private final Cluster cluster;
  private final Membership configured;
  private final Consumer<String> removed;
  private final PeerClient peers;
  private final boolean mayFound;
  private boolean founded;
  private boolean hasLeader;
  private long silentSince = System.nanoTime();
  private String lastWarning = "";
  private long warnedAt;

  /**
   * Creates a watch that is not started yet.
   *
   * @param mayFound whether this replica may take part in bootstrapping a cluster
   * @param removed receives a message for the operator when this replica has been removed from the
   *     cluster
   */
  MembershipWatch(
      Cluster cluster,
      Membership configured,
      PeerClient peers,
      boolean mayFound,
      Consumer<String> removed) {
    this.cluster = cluster;
    this.configured = configured;
    this.mayFound = mayFound;
    this.removed = removed;
    this.peers = peers;
  }

  Repeated.Running start() {
    return new Repeated("watch the membership", this::look)
        .start(
            configured.selfId() + "-membership",
            () -> hasLeader ? PERIOD_WITH_LEADER_MILLIS : PERIOD_MILLIS);
  }

  private void look() {
    boolean hadLeader = hasLeader;
    hasLeader = cluster.replica().leadership().leaderId().isPresent();
    if (hasLeader || hadLeader) {
      silentSince = System.nanoTime();
    } else if (cluster.group().status().isEmpty()) {
      waitOrFound();
    } else if (System.nanoTime() - silentSince > SILENCE.toNanos()) {
      askWhetherRemoved();
      silentSince = System.nanoTime();
    }
  }

  private void waitOrFound() {
    if (founded) {
      return; // The cluster has just been bootstrapped, and its first election is under way.
    }
    if (!mayFound) {
      warn(
          "this coordinator has no log, and waits until a cluster adds it or sends it "
              + "the log again");
      return;
    }
    Set<String> members = new TreeSet<>();
    configured.members().forEach(member -> members.add(member.raft().toString()));
    Optional<String> obstacle =
        Founding.obstacle(members, ask("replica", ReplicaInfo.class, ANSWER, false));
    if (obstacle.isPresent()) {
      warn(obstacle.get());
    } else if (cluster
        .group()
        .found(configured.members().stream().map(ClusterMember::raft).toList())) {
      founded = true;
      LOG.info(
          "bootstrapping the cluster with the members {}",
          configured.members().stream().map(ClusterMember::id).toList());
    }
  }

  private void askWhetherRemoved() {
    ClusterMember self = configured.self();
    String known = cluster.replica().state().clusterId();
    for (Optional<MembershipInfo> answer :
        ask("members", MembershipInfo.class, SURE_ANSWER, true).values()) {
      String ours = answer.map(MembershipInfo::clusterId).orElse("");
      // Skip answers from another cluster. After a restart, this replica may not know its cluster's
      // id until it hears from a leader, and then it accepts any id.
      if (answer.isEmpty() || !(known.isEmpty() || known.equals(ours))) {
        continue;
      }
      String address = self.raft().toString();
      if (answer.get().members().stream()
          .anyMatch(member -> member.id().equals(self.id()) && member.raft().equals(address))) {
        return;
      }
      if (answer.get().removed().contains(new MembershipInfo.Removed(self.id(), address))) {
        removed.accept(
            self.id()
                + " was removed from the cluster "
                + ours
                + ". To add it again, move its data directory away"
                + " first");
        return;
      }
      warn(
          "this coordinator is not a member of the cluster "
              + ours
              + "; add it with 'cairn member add'");
    }
  }

  /**
   * Asks all other members in parallel, and returns their answers by member id. A member that gives
   * no valid answer in time is mapped to an empty value.
   */
  private <R extends Record> Map<String, Optional<R>> ask(
      String path, Class<R> type, Duration bound, boolean current) {
    Map<String, CompletableFuture<R>> asked = new LinkedHashMap<>();
    for (ClusterMember member : configured.members()) {
      asked.put(member.id(), peers.get(member.admin(), path, type, bound));
    }
    if (current) { // the Raft log may list members that are not in the configuration file
      for (ClusterMember member : cluster.members().members()) {
        asked.put(member.id(), peers.get(member.admin(), path, type, bound));
      }
    }
    asked.remove(configured.selfId());
    Map<String, Optional<R>> answers = new LinkedHashMap<>();
    asked.forEach((id, answer) -> answers.put(id, await(answer, bound)));
    return answers;
  }

  private static <R> Optional<R> await(CompletableFuture<R> answer, Duration bound) {
    try {
      return Optional.of(answer.orTimeout(bound.toMillis(), TimeUnit.MILLISECONDS).join());
    } catch (CompletionException none) {
      return Optional.empty();
    }
  }

  private void warn(String what) {
    long now = System.nanoTime();
    if (!what.equals(lastWarning) || now - warnedAt > REPEAT.toNanos()) {
      lastWarning = what;
      warnedAt = now;
      LOG.warn("{}: {}", configured.selfId(), what);
    }
  }
}
