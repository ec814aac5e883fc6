package io.cairn.coordinator.replication.node;

import io.cairn.coordinator.codec.LogCodec;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.replication.RuleFailedException;
import io.cairn.coordinator.state.event.Asked;
import io.cairn.coordinator.state.event.Batch;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.event.MemberEvent;
import io.cairn.coordinator.state.model.ClusterState;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies proposals to a copy of the state before the leader appends them. An event whose rule
 * throws would halt every replica, so it is kept out of the log.
 *
 * <p>The copy is the very state that the event will meet. It includes the entries in flight, the
 * entry's own clock, and the events that come earlier in the entry. It is computed only when an
 * entry has an event to rehearse, so the entries of a checkpoint cost nothing extra.
 *
 * <p>Only the appender calls {@link #screen}. It holds no lock while it applies events.
 */
final class Rehearsal {
  private static final Logger LOG = LoggerFactory.getLogger(Rehearsal.class);

  private final Rules rules;

  /** The appended batches that are not applied yet, oldest first. The proposer bounds them. */
  private final ArrayDeque<InFlight> inFlight = new ArrayDeque<>();

  private ClusterState applied = ClusterState.empty();
  private volatile Predicate<Event> rehearsed;

  /** A batch, with the state after it if an earlier rehearsal has computed that state. */
  private static final class InFlight {
    final Batch batch;
    @Nullable ClusterState after;

    InFlight(Batch batch) {
      this.batch = batch;
    }
  }

  /** Creates a rehearsal of the events that the predicate selects. */
  Rehearsal(Rules rules, Predicate<Event> rehearsed) {
    this.rules = rules;
    this.rehearsed = rehearsed;
  }

  /**
   * Selects all events but the frequent ones: the reports of tasks, and the leader's steps in a
   * periodic checkpoint.
   */
  static boolean isRare(Event event) {
    return !(event instanceof CheckpointEvent.Acked
        || event instanceof JobEvent.TaskStatusUpdate
        || event instanceof CheckpointEvent.SinkCommitted
        || event instanceof CheckpointEvent.CheckpointBegun
        || event instanceof CheckpointEvent.TaskActive
        || event instanceof CheckpointEvent.MetadataDurable
        || event instanceof CheckpointEvent.FilesDeleted
        || (event instanceof CheckpointEvent.CheckpointRequest request
            && request.kind() == CheckpointKind.PERIODIC));
  }

  /** Rehearses the frequent events too, from now on. */
  void includeAll() {
    rehearsed = event -> true;
  }

  synchronized void appended(Batch batch) {
    inFlight.add(new InFlight(batch));
  }

  /** Records that the oldest batch in flight was applied, and has led to this state. */
  synchronized void applied(Batch batch, ClusterState state) {
    remove(batch);
    applied = state;
  }

  /** Forgets a batch that has failed, and the states that were computed with it. */
  synchronized void failed(Batch batch) {
    remove(batch);
    List<InFlight> rest = List.copyOf(inFlight);
    inFlight.clear();
    rest.forEach(each -> appended(each.batch));
  }

  @SuppressWarnings("ReferenceEquality") // Two batches in flight may be equal.
  private void remove(Batch batch) {
    for (var each = inFlight.iterator(); each.hasNext(); ) {
      if (each.next().batch == batch) {
        each.remove();
        return;
      }
    }
  }

  /** Returns how many of the proposals, from the first, must be passed to the rules. */
  int needed(List<Proposal> proposals) {
    for (int count = proposals.size(); count > 0; count--) {
      Proposal proposal = proposals.get(count - 1);
      if (!proposal.opening() && proposal.events().stream().anyMatch(rehearsed)) {
        return count;
      }
    }
    return 0;
  }

  /**
   * Returns the proposals that may be appended as the next entry. A command is refused as a whole.
   * Any other proposal only loses the events that throw, because it may bundle unrelated ones.
   *
   * @param clock an empty batch with the times of that entry
   * @param refuse is called for each refused command
   */
  List<Proposal> screen(
      List<Proposal> proposals, Batch clock, BiConsumer<Proposal, RuleFailedException> refuse) {
    int needed = needed(proposals);
    ClusterState state = rules.apply(ahead(), clock).next();
    List<Proposal> passed = new ArrayList<>();
    for (Proposal proposal : proposals.subList(0, needed)) {
      SortedMap<Integer, String> failures = new TreeMap<>();
      ClusterState next = attempt(state, proposal.events(), failures);
      if (!failures.isEmpty() && proposal.events().stream().anyMatch(Rehearsal::isCommand)) {
        refuse.accept(proposal, new RuleFailedException(failures.values().iterator().next()));
      } else {
        passed.add(failures.isEmpty() ? proposal : proposal.without(failures));
        state = next;
      }
    }
    passed.addAll(proposals.subList(needed, proposals.size()));
    return passed;
  }

  private ClusterState attempt(
      ClusterState state, List<Event> events, Map<Integer, String> failures) {
    // The replicas apply what they decode, and the codec may have a bug too.
    Rules encoded = (before, batch) -> rules.apply(before, LogCodec.decode(LogCodec.encode(batch)));
    return encoded.attempt(
        state,
        new Batch(0, 0, events),
        (bug, position) -> {
          String kind = events.get(position).getClass().getSimpleName();
          LOG.error("the event {} is refused, because its rule has a bug", kind, bug);
          failures.put(
              position,
              "a bug in Cairn makes the rule for %s fail with %s"
                  .formatted(kind, bug.getClass().getSimpleName()));
        });
  }

  /** Returns the state after all entries in flight. */
  private ClusterState ahead() {
    ClusterState state;
    List<InFlight> batches;
    synchronized (this) {
      state = applied;
      batches = List.copyOf(inFlight);
    }
    for (InFlight each : batches) {
      ClusterState known = each.after;
      // An event that throws here is in the log already. HeldEntries deals with it.
      state = known == null ? rules.attempt(state, each.batch, (bug, position) -> {}) : known;
      each.after = state;
    }
    return state;
  }

  private static boolean isCommand(Event event) {
    return event instanceof Asked
        || event instanceof MemberEvent
        || (event instanceof CheckpointEvent.CheckpointRequest request
            && !request.requestId().isEmpty())
        || (event instanceof CheckpointEvent.AbortCheckpoint abort && !abort.requestId().isEmpty());
  }
}
