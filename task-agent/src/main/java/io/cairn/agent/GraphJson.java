package io.cairn.agent;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.cairn.api.JobBuilder;
import io.cairn.api.JobPlan;
import io.cairn.api.OperatorCode;
import io.cairn.api.Partitioning;
import io.cairn.api.bare.BareTraits;

/**
 * Writes a job's plan as JSON, for the field {@code graph} of a {@code POST /jobs} request. A field
 * that has its default value is left out, because an older coordinator refuses every field that it
 * does not know.
 */
public final class GraphJson {

  private GraphJson() {}

  /** Returns the graph of this plan. */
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
      if (node.code() instanceof OperatorCode.OfBare bare
          && bare.maxParallelism() < JobBuilder.MAX_TASKS) {
        operator.put("maxParallelism", bare.maxParallelism());
      }
      if (node.code() instanceof OperatorCode.OfBare bare
          && !bare.traits().equals(BareTraits.NONE)) {
        operator
            .put("slotGroup", bare.traits().slotGroup())
            .put("assignsState", bare.traits().assignsState())
            .put("outlivesOthers", bare.traits().outlivesOthers());
        if (bare.traits().beginsAgain()) {
          json.put("beginsAgain", true);
        }
        if (!bare.traits().description().isBlank()) {
          operator.put("description", bare.traits().description());
        }
      }
    }
    ArrayNode edges = json.putArray("edges");
    for (JobPlan.Edge<?> edge : plan.edges()) {
      ObjectNode written =
          edges
              .addObject()
              .put("from", plan.nodes().get(edge.from()).id())
              .put("to", plan.nodes().get(edge.to()).id())
              .put("partitioning", edge.coordinatorPartitioning().name());
      if (edge.partitioning() == Partitioning.FORWARD && !edge.isChained()) {
        written.put("unchained", true);
      }
      if (!edge.side().isEmpty()) {
        written.put("side", edge.side());
      }
    }
    return json;
  }
}
