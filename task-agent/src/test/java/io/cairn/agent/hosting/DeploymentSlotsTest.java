package io.cairn.agent.hosting;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.protocol.v1.Deploy;
import io.cairn.protocol.v1.Edge;
import io.cairn.protocol.v1.JobGraph;
import io.cairn.protocol.v1.JobSpec;
import io.cairn.protocol.v1.OperatorNode;
import io.cairn.protocol.v1.Partitioning;
import io.cairn.protocol.v1.TaskPlace;
import java.util.List;
import org.junit.jupiter.api.Test;

/** An agent counts the slots of a deployment as the coordinators do. */
final class DeploymentSlotsTest {

  private static final Edge READ_MAP = forward("read", "map");
  private static final Edge MAP_WRITE = forward("map", "write");

  private static Edge forward(String from, String to) {
    return Edge.newBuilder()
        .setFrom(from)
        .setTo(to)
        .setPartitioning(Partitioning.PARTITIONING_FORWARD)
        .build();
  }

  /** Each letter of {@code agents} places one task of read, map and write, which have two each. */
  private static int slotsOfA(String agents, Edge... edges) {
    JobGraph.Builder graph = JobGraph.newBuilder().addAllEdges(List.of(edges));
    for (String id : List.of("read", "map", "write")) {
      graph.addOperators(OperatorNode.newBuilder().setId(id).setParallelism(2));
    }
    Deploy.Builder deploy = Deploy.newBuilder().setSpec(JobSpec.newBuilder().setGraph(graph));
    agents
        .chars()
        .forEach(
            agent ->
                deploy.addPlaces(TaskPlace.newBuilder().setAgentId(Character.toString(agent))));
    return DeploymentSlots.on("a", deploy.build());
  }

  @Test
  void aChainTakesOneSlotFromLevel8On() {
    assertEquals(1, slotsOfA("ababab", READ_MAP, MAP_WRITE));
  }

  @Test
  void eachPieceOfASpreadChainTakesASlot() {
    assertEquals(2, slotsOfA("abbbab", READ_MAP, MAP_WRITE));
  }

  @Test
  void twoEdgesBetweenTheSameOperatorsDoNotChainThem() {
    assertEquals(4, slotsOfA("aaaaaa", READ_MAP, READ_MAP, MAP_WRITE));
  }

  @Test
  void anEdgeThatIsKeyedOrUnchainedBeginsAnotherChain() throws Exception {
    Edge keyed = READ_MAP.toBuilder().setPartitioning(Partitioning.PARTITIONING_HASH).build();
    byte[] field4IsTrue = {4 << 3, 1};
    Edge unchained = READ_MAP.toBuilder().mergeFrom(field4IsTrue).build();
    assertEquals(4, slotsOfA("aaaaaa", keyed, MAP_WRITE));
    assertEquals(4, slotsOfA("aaaaaa", unchained, MAP_WRITE));
  }
}
