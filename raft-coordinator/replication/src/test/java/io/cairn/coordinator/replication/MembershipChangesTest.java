package io.cairn.coordinator.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.replication.GroupChangeException.Reason;
import io.cairn.coordinator.replication.MembershipChanges.Order;
import io.cairn.coordinator.replication.node.QuorumRule;
import io.cairn.coordinator.state.event.MemberEvent;
import io.cairn.coordinator.state.member.MemberChange;
import io.cairn.process.HostPort;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The order of the steps, and what becomes of interrupted ones; Raft is played by the test. */
class MembershipChangesTest {
  private final InMemoryReplicatedState replica = new InMemoryReplicatedState();
  private final PlayedGroup group = new PlayedGroup();
  private final CurrentMembership members =
      new CurrentMembership(
          new Membership("c1", List.of(member("c1"), member("c2"), member("c3"))), replica::state);
  private final MembershipChanges changes =
      new MembershipChanges(
          replica, group, members, member -> CompletableFuture.completedFuture(true));
  private Order order;

  private static ClusterMember member(String id) {
    int port = 100 * (id.charAt(1) - '0');
    return new ClusterMember(
        id, new HostPort("h", port), new HostPort("h", port + 1), new HostPort("h", port + 2));
  }

  private final class PlayedGroup implements ReplicaGroup {
    private final List<HostPort> voters =
        new ArrayList<>(List.of(member("c1").raft(), member("c2").raft(), member("c3").raft()));
    private final List<String> asked = new ArrayList<>();
    private CompletableFuture<Void> next = CompletableFuture.completedFuture(null);

    @Override
    public ReplicaStatus status() {
      return new ReplicaStatus(1, 1, 1, 1, 1, voters);
    }

    @Override
    public OptionalLong hashWithoutTextsAt(long index) {
      return OptionalLong.empty();
    }

    @Override
    public OptionalLong stateHashAt(long index) {
      return OptionalLong.empty();
    }

    @Override
    public CompletableFuture<Void> change(Optional<HostPort> removing, Optional<HostPort> adding) {
      asked.add(
          "-"
              + removing.map(HostPort::toString).orElse("")
              + " +"
              + adding.map(HostPort::toString).orElse("")
              + " described "
              + replica.state().members().present().entries().keySet());
      return next.thenRun(
          () -> {
            removing.ifPresent(voters::remove);
            adding.ifPresent(voters::add);
          });
    }

    @Override
    public CompletableFuture<Void> transferLeadership(Optional<HostPort> raft) {
      asked.add("transfer");
      return CompletableFuture.completedFuture(null);
    }

    @Override
    public boolean found(List<HostPort> first) {
      return false;
    }
  }

  @BeforeEach
  void lead() {
    replica.applyAsOther(List.of(new MemberEvent.Bootstrap("cluster-1")));
    order = new Order(replica.takeLeadership(), "ada");
  }

  private static void done(CompletableFuture<Void> change) throws Exception {
    change.get(60, TimeUnit.SECONDS);
  }

  private static Throwable failure(CompletableFuture<Void> change) {
    return assertThrows(ExecutionException.class, () -> done(change)).getCause();
  }

  private static void refused(Reason reason, CompletableFuture<Void> change) {
    GroupChangeException refused = assertInstanceOf(GroupChangeException.class, failure(change));
    assertEquals(reason, refused.reason(), refused.getMessage());
  }

  private List<String> ids() {
    return members.members().stream().map(ClusterMember::id).toList();
  }

  private List<String> history() {
    List<String> lines = new ArrayList<>();
    for (MemberChange change : replica.state().members().changes().values()) {
      lines.add(change.what() + " " + change.id() + " by " + change.who());
    }
    return lines;
  }

  @Test
  void everyoneIsDescribedBeforeTheNewOneVotes() throws Exception {
    done(changes.add(order, member("c4")));
    assertEquals(List.of("- +h:400 described [c1, c2, c3, c4]"), group.asked);
    assertEquals(List.of("c1", "c2", "c3", "c4"), ids());
  }

  @Test
  void theOldOneIsNamedUntilItVotesNoMore() throws Exception {
    done(changes.replace(order, "c2", member("c4")));
    assertEquals(List.of("-h:200 +h:400 described [c1, c2, c3, c4]"), group.asked);
    assertEquals(List.of("c1", "c3", "c4"), ids());
    assertTrue(replica.state().members().wasRemoved("c2", "h:200"));
    assertEquals(List.of("ADDED c4 by ada", "REMOVED c2 by ada"), history());
  }

  @Test
  void whatWasInterruptedAfterAnyStepIsDoneByAskingAgain() throws Exception {
    ClusterMember c4 = member("c4");
    group.next = CompletableFuture.failedFuture(new NotLeaderException("lost"));
    assertInstanceOf(NotLeaderException.class, failure(changes.add(order, c4)));
    assertEquals(List.of("c1", "c2", "c3", "c4"), ids());
    group.next = CompletableFuture.completedFuture(null);
    group.asked.clear();
    done(changes.add(order, c4));
    assertTrue(group.voters.contains(c4.raft()), "described, not added");
    done(changes.add(order, c4));
    assertEquals(1, group.asked.size(), "added already");

    group.voters.remove(member("c2").raft());
    done(changes.remove(order, "c2"));
    assertEquals(1, group.asked.size(), "voted no more already");
    assertEquals(List.of("c1", "c3", "c4"), ids());
    done(changes.remove(order, "c2"));
    done(changes.replace(order, "c2", c4));
    assertEquals(1, group.asked.size(), "removed and replaced already");
  }

  @Test
  void oneAtATimeAndWhoeverAsksForTheSameWaitsForIt() throws Exception {
    group.next = new CompletableFuture<>();
    CompletableFuture<Void> first = changes.add(order, member("c4"));
    CompletableFuture<Void> same = changes.add(order, member("c4"));
    refused(Reason.BUSY, changes.remove(order, "c2"));
    assertFalse(first.isDone());
    group.next.complete(null);
    done(first);
    done(same);
    assertEquals(1, group.asked.size());
    done(changes.remove(order, "c2"));
  }

  @Test
  void aNewOneThatDoesNotAnswerLeavesNoTrace() {
    group.next =
        CompletableFuture.failedFuture(new GroupChangeException(Reason.UNREACHABLE, "silent"));
    refused(Reason.UNREACHABLE, changes.add(order, member("c4")));
    assertEquals(List.of("c1", "c2", "c3"), ids());
    assertFalse(replica.state().members().wasRemoved("c4", "h:400"));
    refused(Reason.UNREACHABLE, changes.replace(order, "c3", member("c5")));
    assertEquals(List.of("c1", "c2", "c3"), ids());
  }

  @Test
  void aLeaderHandsOverBeforeItIsRemoved() {
    assertInstanceOf(NotLeaderException.class, failure(changes.remove(order, "c1")));
    assertEquals(List.of("transfer"), group.asked);
    group.voters.removeIf(voter -> !voter.equals(member("c1").raft()));
    refused(Reason.QUORUM, changes.remove(order, "c1"));
  }

  @Test
  void whatMakesNoSenseIsRefused() {
    refused(Reason.NO_SUCH_MEMBER, changes.remove(order, "c9"));
    refused(Reason.INVALID, changes.replace(order, "c2", member("c2")));
    ClusterMember moved =
        new ClusterMember("c2", new HostPort("h", 9), new HostPort("h", 8), new HostPort("h", 7));
    refused(Reason.CONFLICT, changes.add(order, moved));
    assertTrue(group.asked.isEmpty());
  }

  @Test
  void aMajorityOfThoseThatRemainMustAnswer() {
    List<HostPort> three = List.copyOf(group.voters);
    List<HostPort> two = three.subList(0, 2);
    Optional<HostPort> none = Optional.empty();
    Optional<HostPort> dead = Optional.of(three.get(2));
    Optional<HostPort> alive = Optional.of(three.get(1));
    Optional<HostPort> fresh = Optional.of(new HostPort("h", 400));
    assertTrue(QuorumRule.refusal(three, two, dead, none).isEmpty());
    assertTrue(QuorumRule.refusal(three, two, alive, none).isPresent(), "one of two would answer");
    assertTrue(QuorumRule.refusal(three, two, dead, fresh).isEmpty());
    assertTrue(QuorumRule.refusal(three, two, none, fresh).isEmpty(), "three of four");
    assertTrue(
        QuorumRule.refusal(three.subList(0, 1), two, Optional.of(three.get(0)), none).isPresent());
  }
}
