package io.cairn.flink.adapter.control;

import io.cairn.flink.adapter.bytes.Rope;
import io.cairn.flink.adapter.bytes.Spool;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.flink.runtime.jobgraph.OperatorID;
import org.jspecify.annotations.Nullable;

/**
 * A message between a subtask and the control task, which stands in for Flink's JobManager. Both
 * ends run the same code and no message is stored, so the encoding has no version.
 *
 * @param number a number whose meaning depends on the kind
 * @param operator the operator that the message concerns, or {@link #NO_OPERATOR}
 * @param state the operator state that starts a subtask. A message with such state has no payload.
 */
@SuppressWarnings("ArrayRecordComponent") // messages are never compared
record Message(Kind kind, long number, OperatorID operator, byte[] payload, Rope state) {
  static final OperatorID NO_OPERATOR = new OperatorID(0, 0);

  /** The number in {@link Kind#START} if the job starts without a savepoint of Flink. */
  static final long NO_CHECKPOINT = -1;

  private static final Rope NO_STATE = Rope.join(List.of());
  private static final Set<Kind> WITH_STATE = EnumSet.of(Kind.OFFER, Kind.OPEN, Kind.START);

  private static final int HEADER_BYTES = 1 + 1 + Long.BYTES + 2 * Long.BYTES;
  private static final List<Kind> KINDS = List.of(Kind.values());

  /** The kinds of messages, roughly in the order in which they occur. */
  enum Kind {
    /**
     * From a subtask: its restored operator state, for redistribution. The number is the job's own
     * checkpoint that it has restored, or 0.
     */
    OFFER,
    /**
     * To a subtask: the operator state assigned to it. The number is the restored checkpoint's id.
     */
    OPEN,
    /**
     * To a subtask: like {@link #OPEN}, but the job has no state of Cairn. The subtask drops what
     * it has restored.
     */
    START,
    /** From a subtask: its operators are open. */
    READY,
    /** To a subtask: all subtasks of the job are ready. */
    GO,
    /** In both directions: a serialized {@code OperatorEvent}. */
    EVENT,
    /** To a subtask: an {@link Announcement}. The number is Cairn's id of the checkpoint. */
    CHECKPOINT,
    /** From a subtask: it has sent all events that precede its snapshot with that number. */
    SNAPSHOT_TAKEN,
    /** To a subtask: the checkpoint with that number has completed. */
    COMPLETED,
    /** To a subtask: the checkpoint with that number was aborted. */
    ABORTED,
    /** To a subtask: the checkpoint with that number is over, and the operators are not told. */
    FORGOTTEN,
    /** From a subtask: a serialized {@code CoordinationRequest}. The number identifies it. */
    COORDINATION_REQUEST,
    /** From a subtask: an update of a global aggregate. The number identifies it. */
    AGGREGATE_REQUEST,
    /** From a subtask: a request for an input split. The number identifies it. */
    SPLIT_REQUEST,
    /** To a subtask: a request of the job's client for collected rows. The number identifies it. */
    COLLECT_REQUEST,
    /** In both directions: the serialized result of the request with that number. */
    RESULT,
    /** To a subtask: the serialized exception of the request with that number. */
    FAILURE,
    /** From a subtask of a source: its input has ended. */
    END_OF_INPUT,
    /** From a subtask: the serialized accumulators of its operators. */
    ACCUMULATORS,
    /**
     * From a subtask: how many bytes it has read while it aligned the checkpoint with that number.
     */
    ALIGNED,
    /** From a subtask: its operators have been closed in the regular way. */
    CLOSED,
    /** From a subtask: it has done everything that follows the checkpoint with that number. */
    FINISHED
  }

  Message(Kind kind, long number, OperatorID operator, byte[] payload) {
    this(kind, number, operator, payload, NO_STATE);
  }

  static Message withState(Kind kind, long number, Rope state) {
    return new Message(kind, number, NO_OPERATOR, new byte[0], state);
  }

  static Message of(Kind kind) {
    return of(kind, 0, new byte[0]);
  }

  static Message of(Kind kind, long number) {
    return of(kind, number, new byte[0]);
  }

  static Message of(Kind kind, long number, byte[] payload) {
    return new Message(kind, number, NO_OPERATOR, payload);
  }

  /**
   * Returns the pieces, which must be sent in order and with no other message between them. A
   * channel limits the size of what it carries at once. Each piece is made only when it is asked
   * for.
   */
  Iterator<byte[]> encode() {
    Rope content = WITH_STATE.contains(kind) ? state : Rope.of(payload);
    List<Rope> chunks = content.length() == 0 ? List.of(content) : content.chunks();
    return IntStream.range(0, chunks.size())
        .mapToObj(i -> piece(chunks.get(i), i == chunks.size() - 1))
        .iterator();
  }

  private byte[] piece(Rope chunk, boolean last) {
    try {
      return ByteBuffer.allocate(HEADER_BYTES + (int) chunk.length())
          .put((byte) KINDS.indexOf(kind))
          .put((byte) (last ? 1 : 0))
          .putLong(number)
          .putLong(operator.getLowerPart())
          .putLong(operator.getUpperPart())
          .put(chunk.toArray())
          .array();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Joins the pieces that arrive from one sender. Large operator state goes to a file. */
  static final class Decoder {
    private final Supplier<Path> directory;
    private @Nullable OutputStream content;

    Decoder(Supplier<Path> directory) {
      this.directory = directory;
    }

    /** Takes a piece, and returns its message if it was the last piece. */
    Optional<Message> add(byte[] bytes, int offset, int length) {
      ByteBuffer piece = ByteBuffer.wrap(bytes, offset, length);
      Kind kind = KINDS.get(piece.get());
      boolean last = piece.get() != 0;
      long number = piece.getLong();
      OperatorID operator = new OperatorID(piece.getLong(), piece.getLong());
      OutputStream into =
          content != null
              ? content
              : WITH_STATE.contains(kind) ? new Spool(directory) : new ByteArrayOutputStream(0);
      content = last ? null : into;
      try {
        into.write(bytes, piece.position(), piece.remaining());
        if (!last) {
          return Optional.empty();
        }
        return Optional.of(
            into instanceof ByteArrayOutputStream payload
                ? new Message(kind, number, operator, payload.toByteArray())
                : withState(kind, number, ((Spool) into).toRope()));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
