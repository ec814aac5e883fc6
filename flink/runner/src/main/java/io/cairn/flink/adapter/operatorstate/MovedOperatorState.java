package io.cairn.flink.adapter.operatorstate;

import io.cairn.flink.adapter.bytes.Rope;
import io.cairn.flink.adapter.bytes.Spool;
import io.cairn.flink.adapter.operatorstate.SubtaskSnapshot.Part;
import io.cairn.flink.adapter.operatorstate.SubtaskSnapshot.Phase;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.apache.flink.runtime.checkpoint.OperatorSubtaskState;
import org.apache.flink.runtime.checkpoint.TaskStateSnapshot;
import org.apache.flink.runtime.jobgraph.OperatorID;
import org.jspecify.annotations.Nullable;

/**
 * The operator state that a subtask takes over from other chains of an earlier version of its job.
 * Each old subtask is read by one new subtask, and the control task then divides the state of each
 * old chain as it does in a rescale. An offer or a share is therefore a list: first the part for
 * the subtask's own chain, and then one part for each of those other chains.
 */
public final class MovedOperatorState {
  private final List<Source> sources = new ArrayList<>();

  /** One old chain. */
  public static final class Source {
    private final Map<OperatorID, OperatorID> newIds;
    private final List<SubtaskSnapshot> read = new ArrayList<>();

    private Source(Map<OperatorID, OperatorID> newIds) {
      this.newIds = newIds;
    }

    /** Adds the state of one old subtask to the offer. The spool gets a copy, which outlasts it. */
    public void add(StoredSubtask subtask, Spool copy) throws IOException {
      List<Part> parts = new ArrayList<>();
      for (Part part : subtask.snapshot().parts()) {
        OperatorID id = newIds.get(part.operator());
        if (id != null) {
          StateStream stream = part.stream();
          parts.add(
              new Part(id, part.raw(), subtask.isClosed() ? stream.withoutSplitState() : stream));
        }
      }
      SubtaskSnapshot.encode(List.of(subtask.snapshot().with(parts))).forEachChunk(copy::write);
      read.addAll(SubtaskSnapshot.decode(copy.toRope()));
    }
  }

  /**
   * Adds an old chain. All subtasks of a vertex must add the same chains in the same order.
   *
   * @param newIds the new id of each of its operators that has moved to this chain
   */
  public Source from(Map<OperatorID, OperatorID> newIds) {
    Source source = new Source(newIds);
    sources.add(source);
    return source;
  }

  /** Returns the whole offer of a subtask, given the one for its own chain. */
  public Rope offer(Rope own) throws IOException {
    List<Rope> parts = new ArrayList<>(List.of(own));
    for (Source source : sources) {
      parts.add(SubtaskSnapshot.encode(source.read));
      source.read.clear();
    }
    return join(parts);
  }

  /** Returns the whole offer of a subtask that takes over nothing. */
  public static Rope offerOf(Rope own) throws IOException {
    return join(List.of(own));
  }

  /** Returns the whole share of each subtask of a vertex, given the whole offer of each. */
  public static List<Rope> shares(List<Rope> offers) throws IOException {
    List<List<Rope>> parts = new ArrayList<>();
    for (Rope offer : offers) {
      parts.add(split(offer));
    }
    for (int chain = 0; chain < parts.get(0).size(); chain++) {
      int index = chain;
      List<Rope> dealt =
          OperatorStateExchange.shares(
              parts.stream().map(one -> one.get(index)).toList(), chain == 0);
      for (int subtask = 0; subtask < parts.size(); subtask++) {
        parts.get(subtask).set(chain, dealt.get(subtask));
      }
    }
    List<Rope> shares = new ArrayList<>();
    for (List<Rope> share : parts) {
      shares.add(join(share));
    }
    return shares;
  }

  /**
   * Returns the state from which Flink restores the chain, as {@link SubtaskOperatorState#restore}
   * does.
   *
   * @param operators the chain's operators, beginning with its head
   * @throws IOException if the head had finished, but another operator had not
   */
  public @Nullable TaskStateSnapshot restore(
      SubtaskOperatorState own, List<OperatorID> operators, Rope share) throws IOException {
    List<Rope> parts = split(share);
    TaskStateSnapshot kept = own.restore(parts.get(0));
    if (sources.isEmpty()) {
      return kept;
    }
    boolean ownClosed = kept != null && kept.isTaskDeployedAsFinished();
    boolean headClosed = ownClosed;
    boolean anyOpen = kept != null && !ownClosed;
    TaskStateSnapshot all = new TaskStateSnapshot(operators.size(), false);
    for (OperatorID operator : operators) {
      OperatorSubtaskState state = kept == null ? null : kept.getSubtaskStateByOperatorID(operator);
      all.putSubtaskStateByOperatorID(
          operator, state == null ? OperatorSubtaskState.builder().build() : state);
    }
    for (int i = 0; i < sources.size(); i++) {
      SubtaskSnapshot moved = SubtaskSnapshot.decode(parts.get(i + 1)).get(0);
      Collection<OperatorID> ids = sources.get(i).newIds.values();
      boolean closed = moved.phase() == Phase.CLOSED;
      headClosed = ids.contains(operators.get(0)) ? closed : headClosed;
      anyOpen |= !closed;
      ids.forEach(id -> all.putSubtaskStateByOperatorID(id, moved.stateOf(id)));
    }
    if (headClosed && anyOpen) {
      throw new IOException(
          "operators that had finished are now chained with operators that had not, which Flink"
              + " refuses too; separate them with startNewChain()");
    }
    return headClosed ? TaskStateSnapshot.FINISHED_ON_RESTORE : all;
  }

  private static Rope join(List<Rope> parts) {
    List<Rope> pieces = new ArrayList<>();
    for (Rope part : parts) {
      pieces.add(Rope.of(ByteBuffer.allocate(Long.BYTES).putLong(part.length()).array()));
      pieces.add(part);
    }
    return Rope.join(pieces);
  }

  private static List<Rope> split(Rope joined) throws IOException {
    List<Rope> parts = new ArrayList<>();
    for (long end = 0; end < joined.length(); ) {
      long start = end + Long.BYTES;
      end = start + ByteBuffer.wrap(joined.slice(end, start).toArray()).getLong();
      parts.add(joined.slice(start, end));
    }
    return parts;
  }
}
