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
 * Finds exactly those of some messages that Kafka refuses.
 *
 * <p>The error that a message gets proves nothing: its batch fails as a whole, and the rest of a
 * transaction is given the same error. So a message counts as refused only when it fails alone, or
 * breaks the same rule as one that did. After a round that fails, the message that was refused
 * first is tried alone, and the others are tried in smaller groups, in their order.
 *
 * <p>A transactional sender aborts every round. With any other, the search delivers the messages
 * that are not refused, and the last message of each key is written last. It serves for one search,
 * by one thread.
 */
final class RefusalSearch {
  /** A message that has failed alone, and the others that would. */
  private record Rule(Exception error, Predicate<Message> breaks) {}

  /** What Kafka has answered in one round. The producer's thread writes it. */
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

  /** Every message is compared with every rule, so only the newest are kept. */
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

  /** Tries all messages, and returns the refused ones by their index. */
  SortedMap<Integer, MessageFault> all() {
    return within(Duration.ofNanos(Long.MAX_VALUE));
  }

  /** Like {@link #all}, but stops after this time if it has found any. */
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
      throw clock; // the timestamp is the agent's, not the record's
    }
    refused.put(index, MessageFault.of(message, error));
    rules.push(new Rule(error, MessageFault.alike(message, error, sender.compresses())));
    if (rules.size() > MOST_RULES) {
      rules.removeLast();
    }
  }

  /**
   * The messages of a group that Kafka has not taken, and those that have overtaken one of them
   * with the same key. Without the latter, an older value of a key would be written last.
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
