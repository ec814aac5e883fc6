package io.cairn.flink.adapter.plan;

import java.util.List;
import org.apache.flink.runtime.jobgraph.JobEdge;
import org.apache.flink.runtime.jobgraph.JobVertex;

/**
 * Puts the subtasks with the same index of co-located chains into one slot, and so into one
 * process. For example, the committer of Flink's Kafka sink talks to its writer through a static
 * field.
 *
 * <p>Within a slot group, Cairn gives the same slot to the ends of a forward edge, and to the
 * subtasks of the widest chains. Co-located chains that forward edges do not connect therefore get
 * a group of their own, in which they are the widest.
 */
final class CoLocation {
  private CoLocation() {}

  /** Returns an object that is the same for all chains of one of Cairn's slot groups. */
  static Object slotGroupOf(JobVertex vertex, List<JobVertex> all) {
    long unconnected =
        all.stream().filter(other -> binds(vertex, other) && !followsMember(other)).count();
    return unconnected > 1 ? vertex.getCoLocationGroup() : vertex.getSlotSharingGroup();
  }

  /** Returns whether two chains are in the same co-location group. */
  static boolean binds(JobVertex one, JobVertex other) {
    return one.getCoLocationGroup() != null
        && one.getCoLocationGroup().equals(other.getCoLocationGroup());
  }

  private static boolean followsMember(JobVertex vertex) {
    List<JobEdge> forward = vertex.getInputs().stream().filter(JobEdge::isForward).toList();
    return forward.size() == 1 && binds(vertex, forward.get(0).getSource().getProducer());
  }
}
