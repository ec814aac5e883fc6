package io.cairn.coordinator.admin.commands;

import io.cairn.admin.answer.Accepted;
import io.cairn.admin.answer.ReplicaInfo;
import io.cairn.coordinator.cluster.Cluster;
import io.cairn.coordinator.cluster.LeaderRoute;
import io.cairn.coordinator.cluster.PeerClient;
import io.cairn.coordinator.http.Body;
import io.cairn.coordinator.http.Body.OptionalField;
import io.cairn.coordinator.http.Call;
import io.cairn.coordinator.http.Failures;
import io.cairn.coordinator.http.ProblemException;
import io.cairn.coordinator.http.Problems;
import io.cairn.coordinator.http.Reply;
import io.cairn.coordinator.replication.ClusterMember;
import io.cairn.coordinator.replication.MembershipChanges;
import io.cairn.coordinator.replication.MembershipChanges.Order;
import io.cairn.coordinator.replication.Term;
import io.cairn.process.HostPort;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * The HTTP commands that add, remove and replace coordinators, and that transfer the leadership.
 * They run on the leader. Each is idempotent, so a {@code requestId} is accepted but not required.
 */
public final class MemberCommands {
  /**
   * How long a request waits for a membership change to finish. If the change takes longer, it
   * continues in the background, and the client has to repeat the request to learn the result.
   */
  private static final long WAIT_MILLIS = 2_000;

  /** The name that is recorded for a caller who gives none. */
  private static final String UNKNOWN = "unknown";

  private static final long PAUSE_MILLIS = 20;

  /** A transfer normally ends within this time. After it, the other coordinators are asked. */
  private static final long ASK_MILLIS = 250;

  private static final Duration ANSWER = Duration.ofSeconds(3);
  private static final Set<String> ANYWHERE = Set.of("0.0.0.0", "::");
  private static final Pattern ID = Pattern.compile("[a-z0-9][a-z0-9-]{0,31}");

  private final Cluster cluster;
  private final LeaderRoute route;
  private final MembershipChanges changes;
  private final PeerClient peers;
  private final Executor executor;

  public MemberCommands(Cluster cluster, LeaderRoute route, PeerClient peers, Executor executor) {
    this.peers = peers;
    this.cluster = cluster;
    this.route = route;
    this.executor = executor;
    this.changes =
        new MembershipChanges(cluster.replica(), cluster.group(), cluster.members(), this::mayVote);
  }

  private CompletableFuture<Boolean> mayVote(ClusterMember member) {
    return peers
        .get(member.admin(), "replica", ReplicaInfo.class, ANSWER)
        .orTimeout(ANSWER.toMillis(), TimeUnit.MILLISECONDS)
        .thenApply(status -> !status.empty() && !status.rebuilding());
  }

  public CompletableFuture<Reply> add(Call call) {
    Body body = Body.of(call);
    ClusterMember member = body.as(Member.class).checked();
    String who = body.whoOr(UNKNOWN);
    return changed(
        call,
        term -> mayJoin(member).thenCompose(may -> changes.add(new Order(term, who), member)));
  }

  public CompletableFuture<Reply> remove(Call call) {
    String who = Body.of(call).empty().whoOr(UNKNOWN);
    String id = call.segment(1);
    return changed(call, term -> changes.remove(new Order(term, who), id));
  }

  public CompletableFuture<Reply> replace(Call call) {
    Body body = Body.of(call);
    ClusterMember by = body.as(Member.class).checked();
    String who = body.whoOr(UNKNOWN);
    String id = call.segment(1);
    return changed(
        call,
        term -> mayJoin(by).thenCompose(may -> changes.replace(new Order(term, who), id, by)));
  }

  /**
   * Checks that the new member answers at its addresses. The check is skipped if the member is
   * already a voter with these addresses.
   */
  private CompletableFuture<Void> mayJoin(ClusterMember member) {
    if (cluster.group().status().voters().contains(member.raft())
        && cluster.members().member(member.id()).equals(Optional.of(member))) {
      return CompletableFuture.completedFuture(null);
    }
    String ours = cluster.replica().state().clusterId();
    return peers
        .get(member.admin(), "replica", ReplicaInfo.class, ANSWER)
        .orTimeout(ANSWER.toMillis(), TimeUnit.MILLISECONDS)
        .handle(
            (view, failure) -> {
              // Find out only now whether the member is already joining. An earlier request may
              // have begun the change while this one waited for the member's answer.
              boolean joining = changes.described(member);
              String silence = failure == null ? "" : Failures.summary(failure);
              return NewMemberCheck.refusal(member, ours, joining, view, silence);
            })
        .thenCompose(
            refusal ->
                refusal.isPresent()
                    ? CompletableFuture.failedFuture(refusal.get())
                    : SessionProbe.accepts(member));
  }

  private record Transfer(@OptionalField String from, @OptionalField String to) {}

  public CompletableFuture<Reply> transfer(Call call) {
    Transfer wanted = Body.of(call).as(Transfer.class);
    String who = Body.of(call).sender(call.caller().who());
    return route.onLeader(call, term -> transfer(term, wanted.from(), wanted.to(), who));
  }

  private CompletableFuture<Reply> transfer(Term term, String from, String to, String who) {
    String self = cluster.members().selfId();
    if (to.equals(self) || !(from.isEmpty() || from.equals(self))) {
      return CompletableFuture.completedFuture(Reply.ok(new Accepted.Transfer(self)));
    }
    Optional<HostPort> raft = cluster.members().member(to).map(ClusterMember::raft);
    if (raft.isEmpty() && !to.isEmpty()) {
      throw ProblemException.of(404, "no-such-member", "there is no member " + to);
    }
    CompletableFuture<Reply> answer = new CompletableFuture<>();
    long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(WAIT_MILLIS);
    cluster.replica().explainHandover("at the request of " + (who.isEmpty() ? "a user" : who));
    return cluster
        .group()
        .transferLeadership(raft)
        .thenCompose(
            asked -> {
              awaitOther(answer, deadline);
              cluster.members().members().stream()
                  .filter(member -> !member.id().equals(self))
                  .forEach(member -> askLater(member, term, answer));
              return answer;
            });
  }

  /** A replica whose disk hangs cannot store the new term, and so never learns who leads in it. */
  private void askLater(ClusterMember other, Term ended, CompletableFuture<Reply> answer) {
    CompletableFuture.delayedExecutor(ASK_MILLIS, TimeUnit.MILLISECONDS, executor)
        .execute(() -> ask(other, ended, answer));
  }

  private void ask(ClusterMember other, Term ended, CompletableFuture<Reply> answer) {
    if (answer.isDone()) {
      return;
    }
    var unused =
        peers
            .get(other.admin(), "replica", ReplicaInfo.class, ANSWER)
            .whenComplete(
                (status, failure) -> {
                  if (failure == null
                      && status.term() > ended.value()
                      && status.leader().equals(other.id())) {
                    answer.complete(Reply.ok(new Accepted.Transfer(other.id())));
                  } else {
                    askLater(other, ended, answer);
                  }
                });
  }

  private void awaitOther(CompletableFuture<Reply> answer, long deadline) {
    String self = cluster.members().selfId();
    Optional<String> leader = cluster.replica().leadership().leaderId();
    if (leader.isPresent() && !leader.get().equals(self)) {
      answer.complete(Reply.ok(new Accepted.Transfer(leader.get())));
    } else if (System.nanoTime() < deadline) {
      CompletableFuture.delayedExecutor(PAUSE_MILLIS, TimeUnit.MILLISECONDS, executor)
          .execute(() -> awaitOther(answer, deadline));
    } else {
      answer.complete(
          Reply.of(
              Problems.of(
                  409, "transfer-failed", "the other replica did not take over from " + self)));
    }
  }

  private CompletableFuture<Reply> changed(
      Call call, Function<Term, CompletableFuture<Void>> change) {
    return route.onLeader(
        call,
        term ->
            change
                .apply(term)
                .thenApply(done -> Reply.ok(new Accepted.Membership("DONE")))
                .completeOnTimeout(
                    Reply.accepted(new Accepted.Membership("IN_PROGRESS")),
                    WAIT_MILLIS,
                    TimeUnit.MILLISECONDS));
  }

  private record Member(String id, String raft, String session, String admin) {
    ClusterMember checked() {
      if (!ID.matcher(id).matches()) {
        throw Body.wrong(
            "id",
            "should be 1 to 32 characters (a-z, 0-9 or -) and not begin with -, but is " + id);
      }
      return new ClusterMember(
          id, address("raft", raft), address("session", session), address("admin", admin));
    }
  }

  private static HostPort address(String field, String text) {
    try {
      HostPort address = HostPort.parse(text);
      if (address.port() > 0 && !ANYWHERE.contains(address.host())) {
        return address;
      }
    } catch (IllegalArgumentException e) {
      throw Body.wrong(field, String.valueOf(e.getMessage()));
    }
    throw Body.wrong(
        field,
        "should be the host:port at which other machines reach this coordinator, but is " + text);
  }
}
