package io.cairn.agent.task.bare;

import io.cairn.agent.channel.ChannelBuffer;
import io.cairn.agent.task.InheritedStates;
import io.cairn.agent.task.LostWork;
import io.cairn.agent.task.TaskIdentity;
import io.cairn.agent.task.exchange.ElementReader;
import io.cairn.agent.task.exchange.Elements;
import io.cairn.agent.task.exchange.InFlightRecords;
import io.cairn.api.bare.BareInFlight;
import io.cairn.api.bare.BareOperator;
import io.cairn.api.bare.ByteRange;
import io.cairn.storage.state.operator.OperatorStateStore;
import io.cairn.storage.state.value.IncompatibleStateException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the in-flight messages of a bare operator in the task's snapshots, as {@link
 * InFlightRecords}, and hands them back after a restore. A batch is the number of its messages, and
 * each message with its length. Those bytes are cut into chunks, because a message may be larger
 * than a buffer.
 */
final class BareBacklog {
  private static final String SCHEMA = "bare";
  private static final int CHUNK_BYTES = 256 << 10;

  private final TaskIdentity identity;
  private final BareEdges edges;
  private final OperatorStateStore state;

  /** Is null if the task neither takes unaligned checkpoints nor has restored one. */
  private @Nullable BareInFlight operator;

  private boolean enabled;

  BareBacklog(TaskIdentity identity, BareEdges edges, OperatorStateStore state) {
    this.identity = identity;
    this.edges = edges;
    this.state = state;
  }

  /** Gives the restored messages to an operator that has just been opened. */
  void restore(BareOperator opened) throws Exception {
    List<List<byte[]>> batches = decode(InFlightRecords.of(state));
    BareInFlight offered = opened.inFlight().orElse(null);
    String id = identity.node().id();
    if (offered != null) {
      enabled = offered.isEnabled();
      operator = enabled || !batches.isEmpty() ? offered : null;
      offered.restore(batches);
    } else if (!batches.isEmpty() && !identity.spec().inherited().mayLose(id)) {
      throw new IncompatibleStateException(
          new LostWork("in-flight records that this version cannot read", "start from a savepoint")
              .refusal(id + InheritedStates.UNFINISHED));
    }
    InFlightRecords.keep(List.of(), state);
  }

  /** Returns whether the task takes unaligned checkpoints. */
  boolean isEnabled() {
    return enabled;
  }

  boolean isUrgent(int inputEdge) {
    return operator != null && operator.isUrgent(inputEdge);
  }

  boolean allowsUnaligned(int inputEdge) {
    return operator != null && operator.allowsUnaligned(inputEdge);
  }

  BareInFlight.Backlog status() {
    return operator == null ? BareInFlight.Backlog.NONE : operator.backlog();
  }

  void replay() throws Exception {
    Objects.requireNonNull(operator).replay();
  }

  /** Puts the in-flight messages into the next snapshot, and returns their size in bytes. */
  long keep(List<BareInFlight.Message> unread) throws Exception {
    if (operator == null) {
      return 0;
    }
    List<InFlightRecords> all = new ArrayList<>();
    for (Map.Entry<Integer, List<ByteRange>> batch : operator.snapshot(unread).entrySet()) {
      var origin =
          new InFlightRecords.Origin(identity.instance(), edges.senderId(batch.getKey()), SCHEMA);
      byte[] bytes = encode(batch.getValue());
      for (int from = 0; from < bytes.length; from += CHUNK_BYTES) {
        int size = Math.min(CHUNK_BYTES, bytes.length - from);
        byte[] chunk = new byte[Elements.MAX_LENGTH_BYTES + size];
        int length = Elements.putRecord(bytes, from, size, chunk, 0);
        all.add(new InFlightRecords(origin, new ChannelBuffer(chunk, length)));
      }
    }
    InFlightRecords.keep(all, state);
    return all.stream().mapToLong(one -> one.records().length()).sum();
  }

  private static byte[] encode(List<ByteRange> messages) {
    int size = 0;
    for (ByteRange one : messages) {
      size += Integer.BYTES + one.length();
    }
    ByteBuffer out = ByteBuffer.allocate(Integer.BYTES + size).putInt(messages.size());
    for (ByteRange one : messages) {
      out.putInt(one.length()).put(one.array(), one.offset(), one.length());
    }
    return out.array();
  }

  private static List<List<byte[]>> decode(List<InFlightRecords> chunks) throws IOException {
    ByteBuffer in =
        ByteBuffer.allocate(chunks.stream().mapToInt(one -> one.records().length()).sum());
    ElementReader reader = new ElementReader();
    for (InFlightRecords chunk : chunks) {
      if (!chunk.origin().schema().equals(SCHEMA)) {
        throw new IOException(
            "the in-flight records are those of another kind of job; start from a savepoint");
      }
      reader.start(chunk.records());
      reader.nextRecord();
      in.put(reader.bytes(), reader.position(), reader.recordBytes());
    }
    in.flip();
    List<List<byte[]>> batches = new ArrayList<>();
    while (in.hasRemaining()) {
      List<byte[]> messages = new ArrayList<>();
      for (int left = in.getInt(); left > 0; left--) {
        byte[] message = new byte[in.getInt()];
        in.get(message);
        messages.add(message);
      }
      batches.add(messages);
    }
    return batches;
  }
}
