package io.cairn.flink.adapter.control;

import io.cairn.api.bare.BareContext;
import io.cairn.api.bare.BareOutput;
import io.cairn.flink.adapter.plan.Vertex;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.flink.util.FlinkRuntimeException;

/**
 * Sends the control task's messages to the subtasks, in order. The control task stands in for
 * Flink's JobManager. The output edge to a vertex has that vertex's index. Only the task's thread
 * may call this class.
 *
 * <p>Only the messages that start a subtask go through its input channel. All others are sent as
 * replies, which arrive whatever the subtask does. So one blocked subtask delays no other.
 */
final class SubtaskSender {
  /**
   * The number of bytes that may still be sent while the channels lack credit. Small messages thus
   * pass, and large ones do not overrun the channels' memory.
   */
  static final int MAX_BYTES_WHILE_BLOCKED = 16 << 20;

  private record Addressed(Vertex vertex, int subtask, Message message, boolean asReply) {}

  private final BareContext context;
  private final Deque<Addressed> messages = new ArrayDeque<>();

  /** The unsent pieces of the first message. */
  private Iterator<byte[]> pieces = Collections.emptyIterator();

  private long bytesWhileBlocked;
  private long postedBytes;

  /** Identifies the present attempt of each subtask that has restarted, by vertex and index. */
  private final Map<List<Integer>, Long> attempts = new HashMap<>();

  SubtaskSender(BareContext context) {
    this.context = context;
  }

  /** Returns the current parallelism of a vertex. */
  int parallelism(Vertex vertex) {
    return context.output(vertex.index()).receivers();
  }

  /** Adds a message for the subtask's input channel, where it precedes the next barrier. */
  void add(Vertex vertex, int subtask, Message message) {
    messages.add(new Addressed(vertex, subtask, message, false));
  }

  /** Adds a message that is sent as a reply. */
  void post(Vertex vertex, int subtask, Message message) {
    postedBytes += message.payload().length;
    if (postedBytes > EventQueue.MAX_BYTES) {
      throw new FlinkRuntimeException(
          "more than %d MiB of events from coordinators wait to be sent"
              .formatted(EventQueue.MAX_BYTES >> 20));
    }
    messages.add(new Addressed(vertex, subtask, message, true));
  }

  void postToAll(List<Vertex> vertices, Message message) {
    for (Vertex vertex : vertices) {
      for (int subtask = 0; subtask < parallelism(vertex); subtask++) {
        post(vertex, subtask, message);
      }
    }
  }

  /** Drops what was meant for a subtask's old attempt. */
  synchronized void replaced(Vertex vertex, int subtask, long attempt) {
    attempts.put(List.of(vertex.index(), subtask), attempt);
    Predicate<Addressed> old =
        one -> one.vertex().index() == vertex.index() && one.subtask() == subtask;
    if (!messages.isEmpty() && old.test(messages.element())) {
      pieces = Collections.emptyIterator();
    }
    for (Addressed one : messages) {
      postedBytes -= old.test(one) && one.asReply() ? one.message().payload().length : 0;
    }
    messages.removeIf(old);
  }

  boolean isEmpty() {
    return messages.isEmpty();
  }

  /** Hands messages to the channels, and returns whether none is left. */
  boolean send() {
    while (!messages.isEmpty()) {
      if (!context.isBlocked()) {
        bytesWhileBlocked = 0;
      } else if (bytesWhileBlocked >= MAX_BYTES_WHILE_BLOCKED) {
        return false;
      }
      Addressed first = messages.element();
      if (first.asReply()) {
        reply(first.vertex(), first.subtask()).accept(messages.remove().message());
        postedBytes -= first.message().payload().length;
        bytesWhileBlocked += first.message().payload().length;
      } else {
        sendPiece(first);
      }
    }
    return true;
  }

  private void sendPiece(Addressed first) {
    if (!pieces.hasNext()) {
      pieces = first.message().encode();
    }
    byte[] piece = pieces.next();
    BareOutput output = context.output(first.vertex().index());
    output.sendTo(first.subtask(), piece, 0, piece.length);
    bytesWhileBlocked += piece.length;
    if (!pieces.hasNext()) {
      messages.remove();
    }
    Addressed next = messages.peek();
    if (next == null || next.asReply() || next.vertex().index() != first.vertex().index()) {
      output.flush();
    }
  }

  /**
   * Returns a consumer that sends replies to a subtask at once. Any thread may use the consumer.
   */
  Consumer<Message> reply(Vertex vertex, int subtask) {
    BareOutput output = context.output(vertex.index());
    List<Integer> key = List.of(vertex.index(), subtask);
    Long attempt = attempts.get(key);
    return message -> {
      synchronized (this) {
        if (Objects.equals(attempt, attempts.get(key))) {
          message.encode().forEachRemaining(piece -> output.reply(subtask, piece));
        }
      }
    };
  }
}
