package io.cairn.agent.task.bare;

import io.cairn.agent.channel.ChannelBuffer;
import io.cairn.agent.channel.InputChannel;
import io.cairn.agent.task.exchange.ElementReader;
import io.cairn.agent.task.exchange.Elements;
import io.cairn.agent.task.exchange.PiecedRecord;
import io.cairn.api.bare.BareInFlight;
import io.cairn.api.bare.BarrierKind;
import io.cairn.api.bare.ByteRange;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One input channel of a bare operator's task, with its unread buffers. */
final class BarePort {
  final InputChannel channel;
  final int edge;
  final int sender;

  /** Whether the port is in the queue of ready ports. */
  boolean queued;

  /**
   * The highest checkpoint id in a finish marker from the sender. That marker says that the sender
   * has done all that the checkpoint requires.
   */
  long finished;

  private final ArrayDeque<ChannelBuffer> buffers = new ArrayDeque<>(2);
  private long bytes;

  /** The offset at which reading continues in the first buffer. */
  private int position;

  private @Nullable PiecedRecord pieced;

  /** How many buffers at the front are known to lack the barrier of {@link #searchedFor}. */
  private int searched;

  private long searchedFor;

  BarePort(InputChannel channel, int edge, int sender) {
    this.channel = channel;
    this.edge = edge;
    this.sender = sender;
  }

  int index() {
    return channel.port();
  }

  void add(ChannelBuffer buffer) {
    buffers.add(buffer);
    bytes += buffer.length();
  }

  boolean isEmpty() {
    return buffers.isEmpty();
  }

  long unreadBytes() {
    return bytes - position;
  }

  /** Positions the reader where the reading of this port has stopped. */
  void begin(ElementReader reader) {
    reader.start(buffers.getFirst(), position);
  }

  /** Notes how far the reader has come. At the end of a buffer, the sender gets its credit back. */
  void advanceTo(ElementReader reader) {
    position = reader.hasNext() ? reader.position() : 0;
    if (!reader.hasNext()) {
      bytes -= buffers.removeFirst().length();
      searched = Math.max(0, searched - 1);
      channel.release();
    }
  }

  /** Reads one piece of a large message, and returns the message if it is then complete. */
  byte @Nullable [] piece(ElementReader reader) throws IOException {
    PiecedRecord message = reader.piece(pieced);
    pieced = message.isWhole() ? null : message;
    return message.isWhole() ? message.bytes() : null;
  }

  /**
   * Searches the unread buffers for a checkpoint's barrier.
   *
   * @param unaligned whether messages may precede the barrier
   * @return the barrier's kind, or null if it was not found
   */
  @Nullable BarrierKind findBarrier(long checkpointId, boolean unaligned, ElementReader lookahead)
      throws IOException {
    searched = searchedFor == checkpointId && unaligned ? searched : 0;
    searchedFor = checkpointId;
    int number = 0;
    for (ChannelBuffer buffer : buffers) {
      lookahead.start(buffer, number == 0 ? position : 0);
      while (number >= searched && lookahead.hasNext()) {
        if (lookahead.next() != ElementReader.Kind.BARRIER) {
          if (!unaligned) {
            return null;
          }
          lookahead.skipRecord();
        } else if (lookahead.barrier().checkpointId() == checkpointId) {
          return Elements.kindOf(lookahead.lastType());
        }
      }
      searched = Math.max(searched, ++number);
    }
    return null;
  }

  /** Adds the unread messages before a barrier that has been found. They also stay in this port. */
  void addInFlight(long checkpointId, ElementReader lookahead, List<BareInFlight.Message> all)
      throws IOException {
    PiecedRecord large = pieced == null ? null : pieced.copy();
    int from = position;
    for (ChannelBuffer buffer : buffers) {
      lookahead.start(buffer, from);
      from = 0;
      while (lookahead.hasNext()) {
        ElementReader.Kind kind = lookahead.next();
        if (kind == ElementReader.Kind.RECORD) {
          all.add(message(buffer.bytes(), lookahead.position(), lookahead.recordBytes()));
          lookahead.skipRecord();
        } else if (kind == ElementReader.Kind.PIECE) {
          large = lookahead.piece(large);
          if (large.isWhole()) {
            all.add(message(large.bytes(), 0, large.bytes().length));
            large = null;
          }
        } else if (lookahead.barrier().checkpointId() == checkpointId) {
          return;
        }
      }
    }
    throw new IOException("the barrier of checkpoint " + checkpointId + " is gone");
  }

  private BareInFlight.Message message(byte[] array, int offset, int length) {
    return new BareInFlight.Message(edge, sender, new ByteRange().set(array, offset, length));
  }
}
