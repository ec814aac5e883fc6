package io.cairn.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.encoding.schema.Schema;
import io.cairn.encoding.schema.SchemaEvolution;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

class ChangeTest {
  private record Order(int id, String text) {}

  private record LaterOrder(int id, String text, Optional<String> note) {}

  private static final Serializer<Change<Order>> SERIALIZER = Change.serializer(Order.class);

  private static final Map<String, Change<Order>> GOLDEN =
      Map.of(
          "0002000000070161", Change.upsert(new Order(7, "a")),
          "0102000000070161", Change.delete(new Order(7, "a")),
          "0201010161", Change.upsert(Order.class, Map.of("text", "a")),
          "03010000000007", Change.delete(Order.class, Map.of("id", 7)));

  private static <T> T read(Serializer<T> serializer, String hex) throws IOException {
    byte[] bytes = HexFormat.of().parseHex(hex);
    return serializer.read(new DataInputStream(new ByteArrayInputStream(bytes)));
  }

  private static void assertRefused(String expected, Executable call) {
    String message = String.valueOf(assertThrows(RuntimeException.class, call).getMessage());
    assertTrue(message.contains(expected), message);
  }

  @Test
  void everyFormOfAChangeKeepsItsBytes() throws IOException {
    for (Map.Entry<String, Change<Order>> one : GOLDEN.entrySet()) {
      ByteArrayOutputStream bytes = new ByteArrayOutputStream();
      SERIALIZER.write(one.getValue(), new DataOutputStream(bytes));
      assertEquals(one.getKey(), HexFormat.of().formatHex(bytes.toByteArray()));
      assertEquals(one.getValue(), read(SERIALIZER, one.getKey()));
    }
  }

  @Test
  void aChangeOfAnOlderClassIsStillRead() throws IOException {
    Serializer<Change<LaterOrder>> later = Change.serializer(LaterOrder.class);
    assertEquals(
        Optional.empty(),
        SchemaEvolution.difference(
            Schema.parse(SERIALIZER.schema()), Schema.parse(later.schema())));
    assertEquals(new LaterOrder(7, "a", Optional.empty()), read(later, "0002000000070161").row());
    assertEquals(List.of("text", "note"), read(later, "03010000000007").unknown());
  }

  @Test
  void noValueIsMadeUpForAnUnknownComponent() {
    Change<Order> change = Change.upsert(Order.class, Map.of("id", 7));
    assertEquals(7, change.get("id"));
    assertFalse(change.has("text"));
    assertRefused("has no value for text", () -> change.get("text"));
    assertRefused("REPLICA IDENTITY FULL", change::row);
    assertEquals(new Order(7, "old"), change.completedFrom(new Order(7, "old")));
  }

  @Test
  void aChangeThatKnowsEveryComponentIsComplete() {
    assertEquals(
        Change.upsert(new Order(7, "a")), Change.upsert(Order.class, Map.of("id", 7, "text", "a")));
  }

  @Test
  void namesAndValuesThatDoNotFitTheClassAreRefused() {
    assertRefused(
        "Order has no component 'key'", () -> Change.delete(Order.class, Map.of("key", 7)));
    assertRefused(
        "Order.id is not of type Integer", () -> Change.delete(Order.class, Map.of("id", 7L)));
  }
}
