package io.cairn.examples.orders;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.api.JobArguments;
import io.cairn.api.JobDefinition;
import io.cairn.api.Partitioning;
import io.cairn.api.Serializers;
import io.cairn.testing.FakeTaskContext;
import io.cairn.testing.FakeTaskState;
import io.cairn.testing.OperatorRun;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class OrderReceiptsTest {

  @Test
  void bothInputsLeadIntoTheMatch() {
    var graph =
        JobDefinition.of(
                new OrderReceipts(),
                JobArguments.of(
                    Map.of("orders", "file:///o", "payments", "file:///p", "output", "file:///r")))
            .graph();
    assertEquals(
        List.of("orders", "payments"),
        graph.edges().stream().filter(e -> e.to().equals("match")).map(e -> e.from()).toList());
    assertEquals(Partitioning.HASH, graph.edges().get(0).partitioning());
  }

  @Test
  void anOrderAndItsPaymentMeetInAnyOrder() throws Exception {
    try (OperatorRun<OrderReceipts.Entry, String> run =
        OperatorRun.ofKeyed(
            OrderReceipts.Match::new, OrderReceipts.Entry::order, Serializers.string())) {
      for (String line : List.of("o a,5", "p b,7", "p a,5", "o b,7", "o c,1")) {
        run.process(OrderReceipts.Entry.parse(line.substring(2), line.startsWith("p")));
        run.checkpoint();
        run.fail(); // The task fails between any two records.
      }
      assertEquals(List.of("a 5", "b 7"), run.emitted());
    }
  }

  @Test
  void aNumberIsGivenOnceWhoeverOwnsItsBlock() throws Exception {
    FakeTaskContext first = new FakeTaskContext();
    ReceiptNumbers numbers = new ReceiptNumbers();
    numbers.open(first);
    List<String> out = new ArrayList<>();
    numbers.process("a", out::add);
    assertEquals(0, numbers.snapshot().length);
    FakeTaskState checkpoint = first.checkpoint();
    numbers.process("lost with the attempt", out::add);

    ReceiptNumbers successor = new ReceiptNumbers();
    successor.open(new FakeTaskContext().inAttempt(2).restoring(checkpoint));
    successor.process("b", out::add);
    ReceiptNumbers fresh = new ReceiptNumbers();
    fresh.open(new FakeTaskContext().inAttempt(2));
    fresh.process("c", out::add);
    assertEquals(List.of("1.0-1 a", "1.0-2 lost with the attempt", "1.0-2 b", "2.0-1 c"), out);
  }
}
