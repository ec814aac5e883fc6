package io.cairn.agent.task;

import io.cairn.agent.channel.ChannelBuffer;
import io.cairn.agent.channel.InputChannel;
import io.cairn.api.Serializer;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One input channel of a task: what has come over it and is not read. */
final class InputPort<T> {
  private final InputChannel channel;
  private final Serializer<T> serializer;
  private final Receiver<T> receiver;
  private final InFlightRecords.Origin origin;
  private final ChainMachine.Role role;

  /** The first is the one that is read; null while there has been none. */
  private @Nullable ArrayDeque<ChannelBuffer> buffers;

  /** How far the first buffer is read. */
  private int position;

  private long bytes;

  /** What has come of a record that needs several buffers; null: none is on its way. */
  private @Nullable PiecedRecord pieced;

  /** Whether it stands in the queue of those that can be read. */
  private boolean queued;

  /** The first so many buffers do not hold the barrier of this checkpoint. */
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

  /** What has come and is not read, in bytes; buffers that are begun count whole. */
  long bytes() {
    return bytes;
  }

  /** Whether it has to be put into the queue; then it counts as being there. */
  boolean queue() {
    boolean missing = !queued && !isEmpty();
    queued |= missing;
    return missing;
  }

  /** Makes the reader stand where the last one stopped. */
  void begin(ElementReader reader) {
    queued = false;
    if (buffers != null) {
      reader.start(buffers.getFirst(), position);
    }
  }

  /**
   * Reads a piece of a record.
   *
   * @return the record, once it is whole; else null
   */
  @Nullable PiecedRecord piece(ElementReader reader) throws IOException {
    PiecedRecord record = reader.piece(pieced);
    pieced = record.isWhole() ? null : record;
    return record.isWhole() ? record : null;
  }

  /** It is not read on for now. */
  void leave(int at) {
    position = at;
  }

  /** The first buffer is read to its end. */
  void end() {
    position = 0;
    searched = Math.max(0, searched - 1);
    if (buffers != null) {
      bytes -= buffers.removeFirst().length();
    }
    channel.release();
  }

  /**
   * Looks for the barrier of a checkpoint in what is not read, at each buffer once.
   *
   * @param scout a reader for that
   * @return whether it is there, and may overtake: not a record in pieces, half of which is read
   */
  boolean holdsBarrier(long checkpointId, ElementReader scout) throws IOException {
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
        scout.start(buffer, number == 0 ? position : 0);
        while (scout.hasNext()) {
          switch (scout.next()) {
            case RECORD -> scout.skipRecord();
            case TIME, IDLE -> scout.time();
            case PIECE -> {
              return false;
            }
            case BARRIER -> {
              Barrier found = scout.barrier();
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

  /** The sender may send what it holds back, as its barrier stands behind that. */
  void hurry() {
    channel.hurry();
  }

  /** Gives the records before a barrier that {@link #holdsBarrier} has found; they stay here. */
  void overtaken(long checkpointId, ElementReader scout, List<InFlightRecords> all)
      throws IOException {
    InFlightRecords.Collector collector = new InFlightRecords.Collector(origin, all);
    int from = position;
    for (ChannelBuffer buffer : buffers == null ? new ArrayDeque<ChannelBuffer>() : buffers) {
      scout.start(buffer, from);
      from = 0;
      while (scout.hasNext()) {
        int begin = scout.position();
        ElementReader.Kind kind = scout.next();
        if (kind == ElementReader.Kind.RECORD) {
          scout.skipRecord();
          collector.add(buffer.bytes(), begin, scout.position() - begin);
        } else if (kind == ElementReader.Kind.TIME || kind == ElementReader.Kind.IDLE) {
          long unused = scout.time(); // its sender says it again
        } else if (scout.barrier().checkpointId() == checkpointId) {
          collector.end();
          return;
        }
      }
    }
    throw new IOException("the barrier of checkpoint " + checkpointId + " is gone");
  }
}
