package io.cairn.coordinator.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.admin.Answers;
import io.cairn.admin.answer.GraphInfo;
import io.cairn.coordinator.state.graph.OperatorNode;
import org.junit.jupiter.api.Test;

class PlanLiteralsTest {
  private static String shown(Audience audience, String description) {
    OperatorNode node =
        new OperatorNode(
            "calc", OperatorNode.Kind.TRANSFORM, 1, false, 0, 0, false, false, description, false);
    String json = audience.shown(Reply.ok(GraphInfos.operator(node))).body();
    return Answers.read(json, GraphInfo.Operator.class).description();
  }

  @Test
  void aViewerSeesEachLineOfAPlanUpToItsFirstLiteral() {
    String plan =
        """
        Source: ada's orders[1] -> Calc[2]
        TableSourceScan(table=[[orders, partitions=[{shop=acme}]]], fields=[id])
        Calc(select=[SHA256(CONCAT(name, 'it''s salt')) AS hash])
        Calc(select=[ada's, 'salt' AS s])
        Calc(select=[id], where=[SEARCH(name, Sarg[_UTF-16LE'ada'])])
        GroupAggregate(groupBy=[$f0], select=[$f0, COUNT(*) AS EXPR$1])
        Calc(select=[id], where=[(card = 4111\
        """;
    assertEquals(
        """
        Source: ada's orders[1] -> Calc[2]
        TableSourceScan(table=[[orders, partitions=[…
        Calc(select=[SHA256(CONCAT(name, …
        Calc(select=[ada…
        Calc(select=[id], where=[SEARCH(name, Sarg[…
        GroupAggregate(groupBy=[$f0], select=[$f0, COUNT(*) AS EXPR$1])
        Calc(select=[id], where=[(card = …\
        """,
        shown(Audience.VIEWER, plan));
    assertEquals(plan, shown(Audience.OPERATOR, plan));
  }
}
