package io.cairn.agent;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.cairn.api.JobPlan;

/**
 * What coordinators are told of a job's plan: the {@code graph} of {@code POST /jobs}. What is
 * usual is left out, as an older coordinator refuses a field that it does not know.
 */
public final class GraphJson {
  private GraphJson() {}

  /** The graph of this plan. */
  public static ObjectNode of(JobPlan plan) {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("keyGroups", plan.keyGroups());
    ArrayNode operators = json.putArray("operators");
    for (JobPlan.Node node : plan.nodes()) {
      ObjectNode operator = operators.addObject();
      operator
          .put("id", node.id())
          .put("kind", node.kind().name())
          .put("parallelism", node.parallelism());
      if (node.traits().keepsParallelism()) {
        operator.put("fixed", true);
      }
    }
    ArrayNode edges = json.putArray("edges");
    for (JobPlan.Edge<?> way : plan.edges()) {
      edges
          .addObject()
          .put("from", plan.nodes().get(way.from()).id())
          .put("to", plan.nodes().get(way.to()).id())
          .put("partitioning", way.told().name());
    }
    return json;
  }
}
