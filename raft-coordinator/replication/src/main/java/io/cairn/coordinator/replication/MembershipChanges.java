package io.cairn.coordinator.replication;

import io.cairn.coordinator.replication.GroupChangeException.Reason;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.MemberEvent;
import io.cairn.coordinator.state.member.MemberDirectory;
import io.cairn.coordinator.state.member.MemberState;
import io.cairn.coordinator.state.member.RemovedMember;
import io.cairn.coordinator.state.model.Outcome;
import io.cairn.process.HostPort;
import io.cairn.process.threads.Futures;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Adds, removes and replaces coordinators. It runs on the leader and allows one change at a time.
 *
 * <p>Raft's own configuration lists the voters, but only by their Raft addresses. So each member
 * also has a <em>description</em> with its id and all its addresses, which is written to the log as
 * an event. Every voter must have a description. A new member is therefore described before it
 * becomes a voter, and an old member stops voting before its description is removed. Each step is
 * idempotent, so an interrupted change can simply be requested again, even after the leader has
 * crashed.
 *
 * <p>This class is thread-safe and does not block. Its futures fail with the same exceptions as
 * those of {@link ReplicaGroup}.
 */
public final class MembershipChanges {
  private final ReplicatedState replica;
  private final ReplicaGroup group;
  private final CurrentMembership members;
  private final Function<ClusterMember, CompletableFuture<Boolean>> mayVote;
  private @Nullable Running running;

  /** The change in progress. A second request for the same change shares its future. */
  private record Running(Object what, CompletableFuture<Void> end) {}

  /**
   * The term in which a change is requested, and who requests it.
   *
   * @param who the requester's name, for the history
   */
  public record Order(Term term, String who) {}

  /**
   * Creates an instance for a replica and its group.
   *
   * @param mayVote asks a new coordinator whether it has caught up, and must end in bounded time
   */
  public MembershipChanges(
      ReplicatedState replica,
      ReplicaGroup group,
      CurrentMembership members,
      Function<ClusterMember, CompletableFuture<Boolean>> mayVote) {
    this.mayVote = mayVote;
    this.replica = replica;
    this.group = group;
    this.members = members;
  }

  /**
   * Adds a coordinator, which must already be running and must have an empty log. If the
   * coordinator is already a member, this method updates its addresses.
   */
  public CompletableFuture<Void> add(Order order, ClusterMember member) {
    return runExclusively(List.of("add", member), () -> addNow(order, member, described(member)));
  }

  /**
   * Removes a coordinator, whether it is running or not. If that coordinator is the leader, it
   * first transfers leadership.
   */
  public CompletableFuture<Void> remove(Order order, String id) {
    return runExclusively(List.of("remove", id), () -> removeNow(order, id, Optional.empty()));
  }

  /**
   * Replaces a coordinator with a new one in a single step. The old coordinator need not be
   * running.
   */
  public CompletableFuture<Void> replace(Order order, String id, ClusterMember by) {
    if (id.equals(by.id())) {
      return failed(Reason.INVALID, "the new coordinator needs an id of its own, not " + id);
    }
    return runExclusively(List.of("replace", id, by), () -> removeNow(order, id, Optional.of(by)));
  }

  /**
   * Returns whether the log describes this member with exactly these addresses. A new member
   * receives no log entries until it has been described.
   */
  public boolean described(ClusterMember member) {
    return stateOf(member).equals(replica.state().members().present().get(member.id()));
  }

  private synchronized CompletableFuture<Void> runExclusively(
      Object what, Supplier<CompletableFuture<Void>> change) {
    Running before = running;
    if (before != null && !before.end().isDone()) {
      return before.what().equals(what)
          ? before.end().copy()
          : failed(
              Reason.BUSY, "another change of the members is under way; try again when it is done");
    }
    Running now = new Running(what, change.get());
    running = now;
    return now.end().copy();
  }

  private CompletableFuture<Void> addNow(Order order, ClusterMember member, boolean described) {
    return describe(order, Optional.of(member))
        .thenCompose(
            done ->
                votes(member)
                    ? CompletableFuture.completedFuture(null)
                    : undoing(order, member, described, admit(member, Optional.empty())));
  }

  private CompletableFuture<Void> removeNow(Order order, String id, Optional<ClusterMember> by) {
    Optional<ClusterMember> known = members.member(id);
    if (known.isEmpty()) {
      return alreadyRemoved(order, id, by);
    }
    ClusterMember old = known.get();
    if (old.raft().equals(members.self().raft())) {
      return handOver(id);
    }
    boolean described = by.isPresent() && described(by.get());
    return describe(order, by)
        .thenCompose(done -> exchange(order, old, by, described))
        .thenCompose(
            done ->
                propose(
                    order.term(),
                    List.of(
                        new MemberEvent.MemberRemoved(
                            id, old.raft().toString(), false, order.who()))));
  }

  private CompletableFuture<Void> exchange(
      Order order, ClusterMember old, Optional<ClusterMember> by, boolean described) {
    Optional<ClusterMember> removing = Optional.of(old).filter(this::votes);
    Optional<ClusterMember> adding = by.filter(member -> !votes(member));
    if (removing.isEmpty() && adding.isEmpty()) {
      return CompletableFuture.completedFuture(null);
    }
    Optional<HostPort> leaving = removing.map(ClusterMember::raft);
    return adding.isEmpty()
        ? group.change(leaving, Optional.empty())
        : undoing(order, adding.get(), described, admit(adding.get(), leaving));
  }

  /**
   * Makes a coordinator a voter once it may vote. It can get that right only from a leader, so a
   * quorum that needed its vote any earlier could never elect one.
   */
  private CompletableFuture<Void> admit(ClusterMember member, Optional<HostPort> removing) {
    return group
        .catchUp(member.raft(), () -> mayVote.apply(member))
        .thenCompose(caughtUp -> group.change(removing, Optional.of(member.raft())));
  }

  private CompletableFuture<Void> alreadyRemoved(
      Order order, String id, Optional<ClusterMember> by) {
    for (RemovedMember removed : replica.state().members().removed().values()) {
      if (removed.id().equals(id)) {
        return by.isEmpty()
            ? CompletableFuture.completedFuture(null)
            : addNow(order, by.get(), described(by.get()));
      }
    }
    return failed(
        Reason.NO_SUCH_MEMBER,
        "there is no member "
            + id
            + "; there are "
            + members.members().stream().map(ClusterMember::id).toList());
  }

  /**
   * Transfers leadership and fails the request, so that the caller repeats it at the new leader.
   */
  private CompletableFuture<Void> handOver(String id) {
    if (group.status().voters().size() == 1) {
      return failed(Reason.QUORUM, id + " is the only replica and cannot be removed");
    }
    replica.explainHandover("because it is to be removed");
    return group
        .transferLeadership(Optional.empty())
        .thenCompose(
            asked ->
                CompletableFuture.failedFuture(
                    new NotLeaderException(id + " hands leadership over before it is removed")));
  }

  /**
   * Writes the new member's description to the log. The first membership change also describes the
   * members that were listed in the configuration file.
   */
  private CompletableFuture<Void> describe(Order order, Optional<ClusterMember> adding) {
    MemberDirectory directory = replica.state().members();
    List<Event> events = new ArrayList<>();
    for (ClusterMember member : members.members()) {
      if (!directory.present().contains(member.id())) {
        events.add(new MemberEvent.MemberDescribed(stateOf(member), ""));
      }
    }
    adding
        .filter(member -> !described(member))
        .ifPresent(
            member -> events.add(new MemberEvent.MemberDescribed(stateOf(member), order.who())));
    return events.isEmpty()
        ? CompletableFuture.completedFuture(null)
        : propose(order.term(), events);
  }

  /**
   * Removes a new member's description again if the change is refused, so that the refused
   * coordinator is not listed as a member.
   */
  private CompletableFuture<Void> undoing(
      Order order, ClusterMember member, boolean described, CompletableFuture<Void> change) {
    return change.exceptionallyCompose(
        failure -> {
          Throwable cause = Futures.unwrap(failure);
          if (described || !(cause instanceof GroupChangeException)) {
            return CompletableFuture.failedFuture(cause);
          }
          Event undo =
              new MemberEvent.MemberRemoved(
                  member.id(), member.raft().toString(), true, order.who());
          return propose(order.term(), List.of(undo))
              .exceptionally(alsoFailed -> null)
              .thenCompose(undone -> CompletableFuture.failedFuture(cause));
        });
  }

  private CompletableFuture<Void> propose(Term term, List<Event> events) {
    return replica
        .propose(term, events)
        .thenCompose(
            outcomes -> {
              for (Outcome outcome : outcomes) {
                if (outcome instanceof Outcome.Rejected rejected) {
                  return failed(reasonOf(rejected.code()), rejected.reason());
                }
              }
              return CompletableFuture.completedFuture(null);
            });
  }

  private boolean votes(ClusterMember member) {
    return group.status().voters().contains(member.raft());
  }

  private static MemberState stateOf(ClusterMember member) {
    return new MemberState(
        member.id(),
        member.raft().toString(),
        member.session().toString(),
        member.admin().toString());
  }

  private static Reason reasonOf(Outcome.Code code) {
    return switch (code) {
      case LIMIT -> Reason.LIMIT;
      case INVALID -> Reason.INVALID;
      default -> Reason.CONFLICT;
    };
  }

  private static <T> CompletableFuture<T> failed(Reason reason, String why) {
    return CompletableFuture.failedFuture(new GroupChangeException(reason, why));
  }
}
