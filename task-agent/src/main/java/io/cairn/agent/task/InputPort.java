package io.cairn.agent.task;

import io.cairn.agent.channel.ChannelBuffer;
import io.cairn.agent.channel.InputChannel;
import io.cairn.agent.task.exchange.Barrier;
import io.cairn.agent.task.exchange.ElementReader;
import io.cairn.agent.task.exchange.InFlightRecords;
import io.cairn.agent.task.exchange.PiecedRecord;
import io.cairn.api.Serializer;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Holds the buffers that have arrived on one input channel of an operator chain and have not been
 * read completely. {@link InputHead} has one port for each channel.
 */
final class InputPort<T> {
  private final InputChannel channel;
  private final Serializer<T> serializer;
  private final Receiver<T> receiver;
  private final InFlightRecords.Origin origin;
  private final ChainMachine.Role role;

  /** The unread buffers, oldest first, or null until the first buffer arrives. */
  private @Nullable ArrayDeque<ChannelBuffer> buffers;

  /** The offset at which reading continues in the first buffer. */
  private int position;

  private long bytes;

  /** The pieces of a large record that have been read so far, or null if there are none. */
  private @Nullable PiecedRecord pieced;

  /** Whether this port is in {@link InputHead}'s queue of readable ports. */
  private boolean queued;

  /**
   * How many buffers at the front of the queue have been searched without finding the barrier of
   * the checkpoint {@link #searchedFor}.
   */
  private int searched;

  private long searchedFor;

  InputPort(ChainMachine.Input<T> input) {
    this.channel = input.channel();
    this.serializer = input.serializer();
    this.receiver = input.receiver();
    this.origin = input.origin();
    this.role = input.role();
  }

  int index() {
    return channel.port();
  }

  ChainMachine.Role role() {
    return role;
  }

  int sender() {
    return channel.key().fromTask();
  }

  Serializer<T> serializer() {
    return serializer;
  }

  Receiver<T> receiver() {
    return receiver;
  }

  void add(ChannelBuffer buffer) {
    if (buffers == null) {
      buffers = new ArrayDeque<>(2);
    }
    buffers.add(buffer);
    bytes += buffer.length();
  }

  boolean isEmpty() {
    return buffers == null || buffers.isEmpty();
  }

  /** Returns the size of the queued buffers in bytes. A partly read buffer counts in full. */
  long bytes() {
    return bytes;
  }

  /**
   * Marks the port as queued if it has buffers and is not queued yet. Returns true in that case,
   * and the caller must then add the port to its queue of readable ports.
   */
  boolean queue() {
    boolean missing = !queued && !isEmpty();
    queued |= missing;
    return missing;
  }

  /** Positions the reader where the reading of this port stopped. */
  void begin(ElementReader reader) {
    queued = false;
    if (buffers != null) {
      reader.start(buffers.getFirst(), position);
    }
  }

  /**
   * Reads one piece of a large record.
   *
   * @return the record if it is now complete, or null if pieces are missing
   */
  @Nullable PiecedRecord piece(ElementReader reader) throws IOException {
    PiecedRecord record = reader.piece(pieced);
    pieced = record.isWhole() ? null : record;
    return record.isWhole() ? record : null;
  }

  /** Remembers the offset at which the reading of the first buffer will continue. */
  void leave(int at) {
    position = at;
  }

  /**
   * Removes the first buffer, which has been read completely, and gives its credit back to the
   * sender.
   */
  void end() {
    position = 0;
    searched = Math.max(0, searched - 1);
    if (buffers != null) {
      bytes -= buffers.removeFirst().length();
    }
    channel.release();
  }

  /**
   * Searches the unread buffers for the barrier of an unaligned checkpoint. Buffers that an earlier
   * call has already searched are skipped.
   *
   * @param lookahead the reader to search with
   * @return whether the barrier was found and the records before it can be stored as in-flight
   *     records. The result is false for the job's final barrier. It is also false while a large
   *     record that is sent in pieces precedes the barrier.
   */
  boolean holdsBarrier(long checkpointId, ElementReader lookahead) throws IOException {
    if (searchedFor != checkpointId) {
      searchedFor = checkpointId;
      searched = 0;
    }
    int number = 0;
    if (pieced != null) {
      return false;
    }
    for (ChannelBuffer buffer : buffers == null ? new ArrayDeque<ChannelBuffer>() : buffers) {
      if (number >= searched) {
        lookahead.start(buffer, number == 0 ? position : 0);
        while (lookahead.hasNext()) {
          switch (lookahead.next()) {
            case RECORD -> lookahead.skipRecord();
            case TIME, IDLE -> lookahead.time();
            case PIECE -> {
              return false;
            }
            case BARRIER -> {
              Barrier found = lookahead.barrier();
              if (found.checkpointId() == checkpointId) {
                return !found.last();
              }
            }
          }
        }
        searched = number + 1;
      }
      number++;
    }
    return false;
  }

  /** Gives the sender extra credit, so that it can send the buffers that precede its barrier. */
  void hurry() {
    channel.hurry();
  }

  /**
   * Finds the unread records that precede the checkpoint's barrier, and copies them into {@code
   * all}. {@link #holdsBarrier} must have found that barrier. The records also stay in this port,
   * and are processed as usual.
   */
  void copyInFlightRecords(long checkpointId, ElementReader lookahead, List<InFlightRecords> all)
      throws IOException {
    InFlightRecords.Collector collector = new InFlightRecords.Collector(origin, all);
    int from = position;
    for (ChannelBuffer buffer : buffers == null ? new ArrayDeque<ChannelBuffer>() : buffers) {
      lookahead.start(buffer, from);
      from = 0;
      while (lookahead.hasNext()) {
        int begin = lookahead.position();
        ElementReader.Kind kind = lookahead.next();
        if (kind == ElementReader.Kind.RECORD) {
          lookahead.skipRecord();
          collector.add(buffer.bytes(), begin, lookahead.position() - begin);
        } else if (kind == ElementReader.Kind.TIME || kind == ElementReader.Kind.IDLE) {
          // Watermarks need not be stored, because the sender sends its watermark again after a
          // restore.
          long unused = lookahead.time();
        } else if (lookahead.barrier().checkpointId() == checkpointId) {
          collector.end();
          return;
        }
      }
    }
    throw new IOException("the barrier of checkpoint " + checkpointId + " is gone");
  }
}
