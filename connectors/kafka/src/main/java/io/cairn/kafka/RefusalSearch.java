package io.cairn.kafka;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.apache.kafka.common.errors.InvalidTimestampException;
import org.jspecify.annotations.Nullable;

/**
 * Finds out which messages in a list Kafka refuses. The search works in rounds, each of which sends
 * a group of messages and waits for the answers.
 *
 * <p>An error for a message does not prove that the message is bad. A producer batch fails as a
 * whole, and the rest of the transaction receives the same error. So a message counts as refused
 * only if it fails when it is sent alone, or if it breaks the same rule as a message that failed
 * alone. After a failed round, the first message with an error is tried alone. The others are tried
 * in smaller groups, in their original order.
 *
 * <p>With a transactional sender, each round is a transaction that is aborted, so nothing is
 * delivered. With a non-transactional sender, the search also delivers the accepted messages. In
 * that case, the last message of each key is still written last. An instance is used for a single
 * search, on one thread.
 */
final class RefusalSearch {
  /**
   * The error of a message that failed alone, and a test for other messages that would fail for the
   * same reason.
   */
  private record Rule(Exception error, Predicate<Message> breaks) {}

  /** Collects Kafka's answers in one round. The producer's thread adds them. */
  private static final class Answers {
    private final BitSet taken = new BitSet();
    private int firstRefused = -1;

    synchronized void note(int index, @Nullable Exception error) {
      if (error == null) {
        taken.set(index);
      } else if (firstRefused < 0 && MessageFault.isRefusal(error)) {
        firstRefused = index;
      }
    }

    synchronized boolean taken(int index) {
      return taken.get(index);
    }

    synchronized int firstRefused() {
      return firstRefused;
    }
  }

  /** Every message is tested against every rule, so only this many of the newest rules are kept. */
  private static final int MOST_RULES = 32;

  private final MessageSender sender;
  private final List<Message> messages;
  private final Deque<List<Integer>> groups = new ArrayDeque<>();
  private final Deque<Rule> rules = new ArrayDeque<>();
  private final SortedMap<Integer, MessageFault> refused = new TreeMap<>();

  RefusalSearch(MessageSender sender, List<Message> messages) {
    this.sender = sender;
    this.messages = messages;
  }

  /** Tries all messages, and returns the faults of the refused ones by index. */
  SortedMap<Integer, MessageFault> all() {
    return within(Duration.ofNanos(Long.MAX_VALUE));
  }

  /**
   * Searches as {@link #all} does, but stops after the given time, provided that at least one
   * refused message has been found.
   */
  SortedMap<Integer, MessageFault> within(Duration limit) {
    long begun = System.nanoTime();
    groups.push(IntStream.range(0, messages.size()).boxed().toList());
    while (!groups.isEmpty()
        && (refused.isEmpty() || System.nanoTime() - begun < limit.toNanos())) {
      List<Integer> group = withoutKnownFaults(groups.pop());
      if (!group.isEmpty()) {
        attempt(group);
      }
    }
    return refused;
  }

  private List<Integer> withoutKnownFaults(List<Integer> group) {
    List<Integer> unknown = new ArrayList<>();
    for (int index : group) {
      Message message = messages.get(index);
      rules.stream()
          .filter(rule -> rule.breaks().test(message))
          .findFirst()
          .ifPresentOrElse(
              rule -> refused.put(index, MessageFault.like(message, rule.error())),
              () -> unknown.add(index));
    }
    return unknown;
  }

  private void attempt(List<Integer> group) {
    Answers answers = new Answers();
    sender.begin();
    for (int i = 0; i < group.size() && !sender.failed(); i++) {
      int index = group.get(i);
      sender.send(messages.get(index), (written, error) -> answers.note(index, error));
    }
    sender.abort();
    Exception error = sender.refusal();
    if (error == null) {
      return;
    }
    if (group.size() == 1) {
      refuse(group.get(0), error);
      return;
    }
    List<Integer> rest = toSendAgain(messages, group, answers::taken);
    int suspect = rest.indexOf(answers.firstRefused());
    int middle = (suspect + 1 + rest.size()) / 2;
    groups.push(rest.subList(middle, rest.size()));
    groups.push(rest.subList(suspect + 1, middle));
    groups.push(rest.subList(suspect, suspect + 1));
    groups.push(rest.subList(0, suspect));
  }

  private void refuse(int index, Exception error) {
    Message message = messages.get(index);
    if (error instanceof InvalidTimestampException clock && message.millis() == Message.NOW) {
      throw clock; // The timestamp comes from the agent's clock, so the record is not at fault.
    }
    refused.put(index, MessageFault.of(message, error));
    rules.push(new Rule(error, MessageFault.alike(message, error, sender.compresses())));
    if (rules.size() > MOST_RULES) {
      rules.removeLast();
    }
  }

  /**
   * Returns the indexes of those messages in a group that must be sent again. These are the
   * messages that Kafka has not accepted, and any later messages with the same key as one of them.
   * If the later messages were not repeated, an older value of that key would be written last.
   */
  static List<Integer> toSendAgain(
      List<Message> messages, List<Integer> group, IntPredicate taken) {
    List<Integer> again = new ArrayList<>();
    Set<ByteBuffer> keys = new HashSet<>();
    for (int index : group) {
      byte[] key = messages.get(index).key();
      if (!taken.test(index)) {
        again.add(index);
        if (key != null) {
          keys.add(ByteBuffer.wrap(key));
        }
      } else if (key != null && keys.contains(ByteBuffer.wrap(key))) {
        again.add(index);
      }
    }
    return again;
  }
}
