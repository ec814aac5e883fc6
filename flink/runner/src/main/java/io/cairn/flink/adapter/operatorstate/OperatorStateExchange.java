package io.cairn.flink.adapter.operatorstate;

import io.cairn.flink.adapter.bytes.Rope;
import io.cairn.flink.adapter.operatorstate.SubtaskSnapshot.Part;
import io.cairn.flink.adapter.operatorstate.SubtaskSnapshot.Phase;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.flink.runtime.checkpoint.RoundRobinOperatorStateRepartitioner;
import org.apache.flink.runtime.jobgraph.OperatorID;
import org.apache.flink.runtime.state.OperatorStateHandle;
import org.apache.flink.runtime.state.StreamStateHandle;

/**
 * Redistributes operator state among the subtasks of a vertex when a job starts. Each subtask sends
 * its restored state (its offer) to the control task, which stands in for Flink's JobManager. The
 * control task answers with the state that is assigned to the subtask (its share). If the
 * parallelism is unchanged, only union state is exchanged. Otherwise Flink's own repartitioner
 * divides all operator state.
 */
public final class OperatorStateExchange {
  private OperatorStateExchange() {}

  /** The streams that Flink repartitions together. */
  private record Kind(OperatorID operator, boolean raw) {}

  /**
   * Returns what each subtask of a vertex must pass to {@link SubtaskOperatorState#restore}.
   *
   * @param offers the {@link SubtaskOperatorState#offer} of each subtask, in the order of subtasks
   * @return the share of each subtask, in the same order
   */
  public static List<Rope> shares(List<Rope> offers) throws IOException {
    return shares(offers, true);
  }

  /** Divides the state of one old chain, of which the subtasks may have kept their own parts. */
  static List<Rope> shares(List<Rope> offers, boolean keepOwn) throws IOException {
    List<SubtaskSnapshot> old = new ArrayList<>();
    for (Rope offer : offers) {
      old.addAll(SubtaskSnapshot.decode(offer));
    }
    int parallelism = offers.size();
    if (old.isEmpty()) {
      return Collections.nCopies(parallelism, SubtaskSnapshot.encode(List.of()));
    }
    old.sort(Comparator.comparingInt(SubtaskSnapshot::subtask));
    checkComplete(old);
    Phase phase = Collections.min(old.stream().map(SubtaskSnapshot::phase).toList());
    if (keepOwn && old.size() == parallelism) {
      List<Part> union = old.stream().flatMap(snapshot -> snapshot.parts().stream()).toList();
      return Collections.nCopies(parallelism, share(0, parallelism, phase, union));
    }
    List<List<Part>> dealt = repartition(old, parallelism);
    List<Rope> shares = new ArrayList<>();
    for (int i = 0; i < parallelism; i++) {
      shares.add(share(i, parallelism, phase, dealt.set(i, List.of())));
    }
    return shares;
  }

  private static Rope share(int subtask, int parallelism, Phase phase, List<Part> parts)
      throws IOException {
    return SubtaskSnapshot.encode(List.of(new SubtaskSnapshot(subtask, parallelism, phase, parts)));
  }

  private static void checkComplete(List<SubtaskSnapshot> old) throws IOException {
    for (int i = 0; i < old.size(); i++) {
      if (old.get(i).subtask() != i || old.get(i).parallelism() != old.size()) {
        throw new IOException(
            "the checkpoint should have the operator state of %d subtasks, but has that of %s"
                .formatted(
                    old.get(i).parallelism(), old.stream().map(SubtaskSnapshot::subtask).toList()));
      }
    }
  }

  private static List<List<Part>> repartition(List<SubtaskSnapshot> old, int parallelism) {
    List<Part> all = new ArrayList<>();
    Map<StreamStateHandle, Integer> positions = new HashMap<>();
    Map<Kind, List<List<OperatorStateHandle>>> handles = new LinkedHashMap<>();
    for (SubtaskSnapshot snapshot : old) {
      for (Part part : snapshot.parts()) {
        OperatorStateHandle handle = part.stream().toHandle();
        positions.put(handle.getDelegateStateHandle(), all.size());
        all.add(part);
        handles
            .computeIfAbsent(new Kind(part.operator(), part.raw()), kind -> lists(old.size()))
            .get(snapshot.subtask())
            .add(handle);
      }
    }
    List<List<Part>> dealt = lists(parallelism);
    for (List<List<OperatorStateHandle>> ofKind : handles.values()) {
      List<List<OperatorStateHandle>> assigned =
          RoundRobinOperatorStateRepartitioner.INSTANCE.repartitionState(
              ofKind, old.size(), parallelism);
      for (int i = 0; i < parallelism; i++) {
        // Flink returns the streams in no fixed order. Sort them by the old subtasks' indexes.
        Map<Integer, OperatorStateHandle> ordered = new TreeMap<>();
        for (OperatorStateHandle handle : assigned.get(i)) {
          ordered.put(positions.get(handle.getDelegateStateHandle()), handle);
        }
        for (Map.Entry<Integer, OperatorStateHandle> each : ordered.entrySet()) {
          Part part = all.get(each.getKey());
          dealt
              .get(i)
              .add(
                  part.with(
                      part.stream().select(each.getValue().getStateNameToPartitionOffsets())));
        }
      }
    }
    return dealt;
  }

  private static <T> List<List<T>> lists(int count) {
    List<List<T>> lists = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      lists.add(new ArrayList<>());
    }
    return lists;
  }
}
