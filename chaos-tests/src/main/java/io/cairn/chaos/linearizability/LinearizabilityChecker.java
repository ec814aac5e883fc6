package io.cairn.chaos.linearizability;

import java.nio.IntBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a history of concurrent operations on one object is linearizable. The checker
 * searches for a sequential order of the operations that meets two conditions. The {@link Model} of
 * the object must give the recorded answers, and each operation must take effect between its call
 * and its answer.
 *
 * <p>The algorithm is the search of Wing and Gong ("Testing and Verifying Concurrent Objects",
 * 1993) with the memoization of Lowe ("Testing for Linearizability", 2017). The search remembers
 * each set of operations that it has linearized, together with the resulting state, and never
 * explores such a combination twice. Its cost is exponential in the number of concurrent
 * operations, so it has a time limit.
 *
 * <p>An instance checks one history on one thread.
 */
public final class LinearizabilityChecker<S, I, O> {
  private static final int STEPS_BETWEEN_LOOKS_AT_THE_CLOCK = 4_096;

  /** The result of the search. */
  public enum Result {
    LINEARIZABLE,
    VIOLATED,
    /** The search reached its time limit without a decision. */
    OUT_OF_TIME
  }

  /**
   * The result of the search, with the evidence for it.
   *
   * @param longest the longest valid order that was found; it has all operations if the result is
   *     LINEARIZABLE
   * @param stuck if the result is VIOLATED, the operation whose answer is impossible after {@code
   *     longest}
   */
  public record Outcome<I, O>(
      Result result, List<Operation<I, O>> longest, Optional<Operation<I, O>> stuck) {}

  /**
   * A call or an answer in a doubly linked list. The search removes both events of an operation
   * when it linearizes the operation, and puts them back when it backtracks.
   */
  private final class Event {
    final int number;
    final Operation<I, O> operation;
    final @Nullable Event answer;
    @Nullable Event before;
    @Nullable Event after;

    Event(int number, Operation<I, O> operation, @Nullable Event answer) {
      this.number = number;
      this.operation = operation;
      this.answer = answer;
    }

    void takeOut() {
      if (before != null) {
        before.after = after;
      }
      if (after != null) {
        after.before = before;
      }
    }

    void putBack() {
      if (before != null) {
        before.after = this;
      }
      if (after != null) {
        after.before = this;
      }
    }
  }

  private record Done<T, E>(E call, T stateBefore) {}

  /**
   * A set of linearized operations and the state that they lead to.
   *
   * <p>Operations are numbered in the order of their calls, and {@code last} is the highest number
   * in the set. The set contains nearly all lower numbers too, so only the {@code missing} ones are
   * stored. Storing every set in full would need memory that is quadratic in the length of the
   * history.
   */
  private record Tried<T>(int last, IntBuffer missing, T state) {}

  private final Model<S, I, O> model;
  private final List<Operation<I, O>> history;
  private final long deadline;

  private LinearizabilityChecker(
      Model<S, I, O> model, List<Operation<I, O>> history, Duration bound) {
    this.model = model;
    this.history = history.stream().sorted(Comparator.comparingLong(Operation::invoked)).toList();
    this.deadline = System.nanoTime() + bound.toNanos();
  }

  /**
   * Checks the history of one object.
   *
   * @param bound the time limit of the search
   */
  public static <S, I, O> Outcome<I, O> check(
      Model<S, I, O> model, List<Operation<I, O>> history, Duration bound) {
    return new LinearizabilityChecker<>(model, history, bound).search();
  }

  private Outcome<I, O> search() {
    Event head = events();
    Set<Tried<S>> tried = new HashSet<>();
    Deque<Done<S, Event>> done = new ArrayDeque<>();
    BitSet bits = new BitSet(history.size());
    S state = model.initial();
    List<Operation<I, O>> longest = List.of();
    @Nullable Operation<I, O> stuck = null;
    long steps = 0;
    Event event = head.after;
    while (event != null) {
      if (++steps % STEPS_BETWEEN_LOOKS_AT_THE_CLOCK == 0 && System.nanoTime() > deadline) {
        return new Outcome<>(Result.OUT_OF_TIME, longest, Optional.empty());
      }
      Event answer = event.answer;
      if (answer == null) {
        if (done.size() > longest.size() || stuck == null) {
          longest = order(done);
          stuck = event.operation;
        }
        if (done.isEmpty()) {
          return new Outcome<>(Result.VIOLATED, longest, Optional.of(stuck));
        }
        Done<S, Event> last = done.pop();
        event = last.call();
        state = last.stateBefore();
        bits.clear(event.number);
        putBack(event);
        event = event.after;
        continue;
      }
      Operation<I, O> operation = event.operation;
      Optional<S> next = model.step(state, operation.input(), operation.output());
      if (next.isPresent() && tried.add(with(bits, event.number, next.get()))) {
        done.push(new Done<>(event, state));
        state = next.get();
        bits.set(event.number);
        answer.takeOut();
        event.takeOut();
        event = head.after;
      } else {
        event = event.after;
      }
    }
    return new Outcome<>(Result.LINEARIZABLE, order(done), Optional.empty());
  }

  /** Puts a call and its answer back into the list, in the reverse order of their removal. */
  private void putBack(Event call) {
    call.putBack();
    if (call.answer != null) {
      call.answer.putBack();
    }
  }

  private Tried<S> with(BitSet bits, int number, S state) {
    int last = Math.max(number, bits.length() - 1);
    IntBuffer missing = IntBuffer.allocate(last - bits.cardinality());
    for (int i = bits.nextClearBit(0); i < last; i = bits.nextClearBit(i + 1)) {
      if (i != number) {
        missing.put(i);
      }
    }
    return new Tried<>(last, missing.flip(), state);
  }

  private List<Operation<I, O>> order(Deque<Done<S, Event>> done) {
    List<Operation<I, O>> order = new ArrayList<>();
    done.descendingIterator().forEachRemaining(each -> order.add(each.call().operation));
    return List.copyOf(order);
  }

  /**
   * Links all calls and answers in time order, and returns the head of the list. At equal times,
   * calls come before answers. The operations then count as concurrent, so the search may try both
   * orders.
   */
  private Event events() {
    List<Event> events = new ArrayList<>();
    for (int i = 0; i < history.size(); i++) {
      Event answer = new Event(i, history.get(i), null);
      events.add(new Event(i, history.get(i), answer));
      events.add(answer);
    }
    events.sort(
        Comparator.<Event>comparingLong(
                event ->
                    event.answer == null ? event.operation.returned() : event.operation.invoked())
            .thenComparing(event -> event.answer == null));
    @SuppressWarnings("NullAway") // The head is a sentinel without an operation.
    Event head = new Event(-1, null, null);
    Event last = head;
    for (Event event : events) {
      last.after = event;
      event.before = last;
      last = event;
    }
    return head;
  }
}
