package io.cairn.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobDefinition;
import io.cairn.api.JobPlan;
import io.cairn.api.Serializers;
import io.cairn.api.SideOutput;
import io.cairn.api.Stream;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class GraphJsonTest {

  @Test
  void anEdgeToAllIsToldAsOneThatEveryCoordinatorKnows() throws Exception {
    // A plan is made without the operators' code.
    Job job =
        (builder, arguments) -> {
          Stream<Long> rules = builder.source("rules", 1, () -> null, Serializers.longs());
          Stream<Long> orders = builder.source("orders", 2, () -> null, Serializers.longs());
          orders.processBroadcast("judge", 2, rules, () -> null, Serializers.longs());
          builder.keepParallelism("rules");
        };
    JobPlan plan = JobDefinition.of(job, JobArguments.of(Map.of())).plan();
    assertEquals(
        new ObjectMapper()
            .readTree(
                """
                {"keyGroups": 128,
                 "operators": [{"id": "rules", "kind": "SOURCE", "parallelism": 1, "fixed": true},
                               {"id": "orders", "kind": "SOURCE", "parallelism": 2},
                               {"id": "judge", "kind": "TRANSFORM", "parallelism": 2}],
                 "edges": [{"from": "orders", "to": "judge", "partitioning": "FORWARD"},
                           {"from": "rules", "to": "judge", "partitioning": "REBALANCE"}]}
                """),
        GraphJson.of(plan));
  }

  @Test
  void anEdgeNamesItsSideOutputAndSaysThatItIsUnchained() throws Exception {
    Job job =
        (builder, arguments) -> {
          Stream<Long> read = builder.source("read", 1, () -> null, Serializers.longs());
          read.side(new SideOutput<>("late", Serializers.longs())).sink("late", 1, () -> null);
          read.separateThread().sink("write", 1, () -> null);
        };
    JsonNode graph = GraphJson.of(JobDefinition.of(job, JobArguments.of(Map.of())).plan());

    assertEquals(
        new ObjectMapper()
            .readTree(
"""
[{"from": "read", "to": "late", "partitioning": "FORWARD", "side": "late"},
 {"from": "read", "to": "write", "partitioning": "FORWARD", "unchained": true}]
"""),
        graph.path("edges"));
  }
}
