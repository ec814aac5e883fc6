package io.cairn.flink.adapter.control;

import io.cairn.api.bare.BareContext;
import io.cairn.api.bare.BareOutput;
import io.cairn.flink.adapter.plan.Vertex;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import org.apache.flink.util.FlinkRuntimeException;

/**
 * Sends the control task's messages to the subtasks, in order. The control task stands in for
 * Flink's JobManager. The output edge to a vertex has that vertex's index. Only the task's thread
 * may call this class.
 *
 * <p>Only the messages that start a subtask go through its input channel. All others are sent as
 * replies, which arrive whatever the subtask does. So one blocked subtask delays no other.
 */
final class Outbox {
  /**
   * The number of bytes that may still be sent while the channels lack credit. Small messages thus
   * pass, and large ones do not overrun the channels' memory.
   */
  static final int MAX_BYTES_WHILE_BLOCKED = 16 << 20;

  private record Addressed(Vertex vertex, int subtask, Message message, boolean asReply) {}

  private final BareContext context;
  private final Deque<Addressed> messages = new ArrayDeque<>();

  /** The unsent pieces of the first message. */
  private final Deque<byte[]> pieces = new ArrayDeque<>();

  private long bytesWhileBlocked;
  private long postedBytes;

  Outbox(BareContext context) {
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

  void addForAll(Vertex vertex, Message message) {
    for (int subtask = 0; subtask < parallelism(vertex); subtask++) {
      add(vertex, subtask, message);
    }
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
    if (pieces.isEmpty()) {
      pieces.addAll(first.message().encode());
    }
    byte[] piece = pieces.remove();
    BareOutput output = context.output(first.vertex().index());
    output.sendTo(first.subtask(), piece, 0, piece.length);
    bytesWhileBlocked += piece.length;
    if (pieces.isEmpty()) {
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
    return message -> {
      synchronized (this) {
        message.encode().forEach(piece -> output.reply(subtask, piece));
      }
    };
  }
}
