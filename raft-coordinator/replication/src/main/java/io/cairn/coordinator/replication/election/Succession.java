package io.cairn.coordinator.replication.election;

import com.alipay.sofa.jraft.rpc.RpcRequests.TimeoutNowRequest;
import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import io.cairn.api.SinceLevel;
import io.cairn.coordinator.state.event.MemberEvent.LeaderStarted;
import io.cairn.coordinator.state.member.LeaderChange;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.value.RuleLevel;
import java.util.List;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Remembers how the last term ended, so that a new leader can tell the timeline. A leader that
 * hands over sends its reason with Raft's own request, because a sick leader may be unable to write
 * to the log. This class is thread-safe.
 */
public final class Succession {
  /** The reason is an extra field of jraft's TimeoutNow, which older releases skip. */
  private static final int REASON_FIELD = 100;

  /** This field is present if the leader reaches too few agents. */
  private static final int LACK_FIELD = 101;

  /** A handover that has not happened within this time has failed. */
  private static final long HANDOVER_NANOS = TimeUnit.SECONDS.toNanos(15);

  /** More elections in a row than this count as an outage of unknown length. */
  private static final int TERMS = 64;

  private record Note(long term, String reason, boolean lacksAgents, long nanos) {}

  private volatile @Nullable Note announced;
  private volatile @Nullable Note received;
  private volatile long steppedDownNanos;

  /** When this replica last knew that the leader of each recent term led. */
  private final ConcurrentNavigableMap<Long, Long> ledNanos = new ConcurrentSkipListMap<>();

  /**
   * How a term ended, and how long ago.
   *
   * @param how continues the name of that term's leader
   */
  record End(String how, long agoNanos, boolean lackedAgents) {
    End(String how, long agoNanos) {
      this(how, agoNanos, false);
    }
  }

  /** Notes why this leader is about to hand over. The reason continues "c1 handed over". */
  public void announce(String reason, boolean lacksAgents, long now) {
    announced = new Note(0, reason, lacksAgents, now);
  }

  /** Adds to the first event of this replica's term how the former term ended. */
  public LeaderStarted explained(
      LeaderStarted started, ClusterState state, LeaderWatch watch, long now, long wallMillis) {
    LeaderChange last = state.members().lastLeader();
    if (last == null || !state.hasLevel(RuleLevel.TIMELINE)) {
      return started;
    }
    End end = end(last.term(), watch, now);
    String former = last.leader();
    if (end != null) {
      return new LeaderStarted(
          started.term(),
          started.leader(),
          String.join(" ", former, end.how()),
          TimeUnit.NANOSECONDS.toMillis(end.agoNanos()),
          end.lackedAgents() && state.hasLevel(SinceLevel.OUTCOMES));
    }
    String how =
        former.equals(started.leader())
            ? " was started again"
            : " no longer led when " + started.leader() + " started";
    return new LeaderStarted(
        started.term(),
        started.leader(),
        former + how + "; the gap counts from the last entry of the log",
        Math.max(0, wallMillis - state.wallMillis()),
        false);
  }

  /** Adds the reason to the request that makes the successor stand for election. */
  public TimeoutNowRequest explained(TimeoutNowRequest request, long now) {
    Note note = announced;
    if (note == null || now - note.nanos() > HANDOVER_NANOS) {
      return request;
    }
    UnknownFieldSet.Field reason =
        UnknownFieldSet.Field.newBuilder()
            .addLengthDelimited(ByteString.copyFromUtf8(note.reason()))
            .build();
    UnknownFieldSet.Builder fields = UnknownFieldSet.newBuilder().addField(REASON_FIELD, reason);
    if (note.lacksAgents()) {
      fields.mergeVarintField(LACK_FIELD, 1);
    }
    return request.toBuilder().setUnknownFields(fields.build()).build();
  }

  /** Notes that the leader has asked this replica to take over. */
  public void asked(TimeoutNowRequest request, long now) {
    List<ByteString> reason =
        request.getUnknownFields().getField(REASON_FIELD).getLengthDelimitedList();
    received =
        new Note(
            request.getTerm(),
            reason.isEmpty() ? "" : reason.get(0).toStringUtf8(),
            request.getUnknownFields().hasField(LACK_FIELD),
            now);
  }

  public void steppedDown(long term, long now) {
    steppedDownNanos = now;
    led(term, now);
  }

  /** Notes a sign that a term has a leader. */
  public void led(long term, long now) {
    if (ledNanos.put(term, now) == null && ledNanos.size() > TERMS) {
      ledNanos.pollFirstEntry();
    }
  }

  /**
   * Returns the end of the last term that the log records, or null if this replica has not seen
   * that term. A later leader whose first entry was never committed has led nothing, so its time
   * counts as time without a leader.
   */
  @Nullable End end(long loggedTerm, LeaderWatch watch, long now) {
    if (ledNanos.higherKey(loggedTerm) == null) {
      return end(watch, now);
    }
    Long seen = ledNanos.get(loggedTerm);
    return seen == null
        ? null
        : new End("no longer led, and a successor failed before its first entry", now - seen);
  }

  /** Returns the end of the last term that the watch has seen, or null if it has seen none. */
  private @Nullable End end(LeaderWatch watch, long now) {
    Note note = received;
    if (watch.term() == 0) {
      return null;
    }
    if (watch.ledLast()) {
      return new End("lost its majority for a while", now - steppedDownNanos);
    }
    if (note != null
        && note.term() == watch.term()
        && watch.heardNanos() - note.nanos() < HANDOVER_NANOS) {
      return new End(
          String.join(" ", "handed over", note.reason()).strip(),
          now - note.nanos(),
          note.lacksAgents());
    }
    return new End(watch.knowsOfDeath() ? "died" : "stopped answering", now - watch.heardNanos());
  }
}
