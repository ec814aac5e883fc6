package io.cairn.coordinator.replication.node;

import io.cairn.coordinator.replication.EntryKey;
import io.cairn.coordinator.replication.HeldEntry;
import io.cairn.coordinator.replication.Term;
import io.cairn.coordinator.state.event.Batch;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.MemberEvent;
import io.cairn.coordinator.state.event.MemberEvent.EventPosition;
import io.cairn.coordinator.state.event.MemberEvent.EventsRefused;
import io.cairn.coordinator.state.member.LeaderChange;
import io.cairn.coordinator.state.model.ClusterState;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Lets all replicas treat committed events whose rules throw as refused.
 *
 * <p>An operator lists the entry in the configuration. That alone refuses nothing, because replicas
 * with different files or releases would diverge. It only makes a replica <em>hold</em> the entry
 * and those after it: the replica applies none of them, takes no snapshot and confirms no read. The
 * log then decides in one of two ways:
 *
 * <ul>
 *   <li>A new leader tries the held events, and begins its term with {@link EventsRefused}, which
 *       lists those that throw. Every replica leaves out exactly these events, whether or not they
 *       throw in its own release. A replica that has applied them halts.
 *   <li>The log shows that a leader has applied the entry, because that leader went on: a later
 *       term begins without such a list, or more entries follow than can be in flight. Agents may
 *       have acted on the result, so nothing is refused.
 * </ul>
 *
 * <p>A leader can also have applied the entry just before it stopped, which leaves no trace in the
 * log. Only the coordinator that appended the entry can know that, so only it writes the list.
 *
 * <p>Only the apply thread may use an instance, once the replica has started.
 */
final class HeldEntries {
  /** It never holds more than one entry beyond {@link Proposer#MAX_ENTRIES_IN_FLIGHT}. */
  private final ArrayDeque<Committed> held = new ArrayDeque<>();

  private Set<EntryKey> listed = Set.of();
  private long appliedBefore;

  /**
   * A committed entry.
   *
   * @param data the entry's bytes
   * @param isFinal whether a leader has applied the entry, so that it cannot be refused
   */
  record Committed(long index, Term term, Batch batch, ByteBuffer data, boolean isFinal) {
    EntryKey key() {
      return EntryKey.of(index, term.value(), data);
    }

    /** Returns whether this entry begins a term. No leader can act if such entries throw. */
    boolean isOpening() {
      return batch.events().stream().anyMatch(MemberEvent.LeaderStarted.class::isInstance);
    }

    private Committed finalWith(Batch events) {
      return new Committed(index, term, events, data, true);
    }

    /** Returns the list of refused events, if this entry has one. It is always the first event. */
    @Nullable EventsRefused refusal() {
      List<Event> events = batch.events();
      return !events.isEmpty() && events.get(0) instanceof EventsRefused list ? list : null;
    }
  }

  /**
   * Sets the entries to hold.
   *
   * @param appliedBefore the highest index that an earlier run of this coordinator has applied
   */
  void list(Set<EntryKey> keys, long appliedBefore) {
    this.listed = Set.copyOf(keys);
    this.appliedBefore = appliedBefore;
  }

  /** Returns the first held entry, given the state before it, or null if none is held. */
  @Nullable HeldEntry first(ClusterState state) {
    Committed first = held.peek();
    return first == null ? null : new HeldEntry(first.index(), proposer(state));
  }

  private static String proposer(ClusterState state) {
    LeaderChange last = state.members().lastLeader();
    return last == null ? "" : last.leader();
  }

  /** Forgets the held entries, because a snapshot has replaced them. */
  void clear() {
    held.clear();
  }

  /** Takes the next committed entry, and returns the entries to apply now, in order. */
  List<Committed> admit(Committed entry) throws DeadEnd {
    EventsRefused refusal = entry.refusal();
    if (refusal == null && listed.isEmpty()) {
      return List.of(entry);
    }
    held.add(entry);
    if (refusal != null) {
      return without(refusal);
    }
    List<Committed> released = new ArrayList<>();
    for (Committed first = held.peek(); first != null; first = held.peek()) {
      boolean wentOn =
          !entry.term().equals(first.term()) || held.size() > Proposer.MAX_ENTRIES_IN_FLIGHT;
      if (!wentOn && isListed(first) && !first.isOpening()) {
        break;
      }
      held.remove();
      released.add(wentOn ? first.finalWith(first.batch()) : first);
    }
    return released;
  }

  private boolean isListed(Committed entry) {
    return listed.stream().anyMatch(key -> key.index() == entry.index() && key.equals(entry.key()));
  }

  private List<Committed> without(EventsRefused refusal) throws DeadEnd {
    long firstHeld = held.element().index();
    if (refusal.events().stream().anyMatch(event -> event.index() < firstHeld)) {
      String key = refusal.key();
      throw DeadEnd.applied(key, listed.stream().anyMatch(each -> each.toString().equals(key)));
    }
    Set<EventPosition> refused = new HashSet<>(refusal.events());
    List<Committed> released = new ArrayList<>();
    for (Committed entry : held) {
      Batch batch = entry.batch();
      List<Event> kept = new ArrayList<>();
      for (int position = 0; position < batch.events().size(); position++) {
        if (!refused.contains(new EventPosition(entry.index(), position))) {
          kept.add(batch.events().get(position));
        }
      }
      released.add(entry.finalWith(new Batch(batch.elapsedMillis(), batch.wallMillis(), kept)));
    }
    held.clear();
    return released;
  }

  /** Returns the list of the held events that throw after this state, or nothing if none does. */
  Optional<EventsRefused> failing(Rules rules, ClusterState state) {
    List<EventPosition> failing = new ArrayList<>();
    String key = "";
    ClusterState current = state;
    for (Committed entry : held) {
      current =
          rules.attempt(
              current,
              entry.batch(),
              (bug, position) -> failing.add(new EventPosition(entry.index(), position)));
      key = key.isEmpty() && !failing.isEmpty() ? entry.key().toString() : key;
    }
    return failing.isEmpty() ? Optional.empty() : Optional.of(new EventsRefused(key, failing));
  }

  /** Checks that this coordinator, which has appended the entries, has never applied the events. */
  void requireNeverApplied(EventsRefused refusal) throws DeadEnd {
    long index = refusal.events().get(0).index();
    if (index <= appliedBefore) {
      throw DeadEnd.unsafe(index);
    }
  }
}
