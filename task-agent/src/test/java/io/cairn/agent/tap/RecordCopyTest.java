package io.cairn.agent.tap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.Serializer;
import io.cairn.api.Serializers;
import io.cairn.protocol.v1.TapSample;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class RecordCopyTest {
  private static final Serializer<StringBuilder> OWN =
      Serializers.of(
          "own",
          (text, out) -> out.writeUTF(text.toString()),
          in -> new StringBuilder(in.readUTF()));

  public record Order(long id, BigDecimal amount, List<String> items) {}

  private record Shown(Supplier<String> text) {
    @Override
    public String toString() {
      return text.get();
    }
  }

  private static TapSample described(RecordCopy copy) {
    TapSample.Builder sample = TapSample.newBuilder();
    copy.describe(sample);
    return sample.build();
  }

  private static <T> TapSample sample(T record, Serializer<T> serializer) {
    return described(RecordCopy.of(record, Optional.of(serializer)));
  }

  @Test
  void aRecordIsDecodedAsItWasWhenItWasCopied() {
    Order order = new Order(7, new BigDecimal("12.50"), new ArrayList<>(List.of("tea")));
    RecordCopy copy = RecordCopy.of(order, Optional.of(Serializers.records(Order.class)));
    order.items().clear();
    assertEquals("{\"id\":7,\"amount\":12.50,\"items\":[\"tea\"]}", described(copy).getJson());
  }

  @Test
  void aRecordWithTheJobsOwnSerializerIsShownAsItsText() {
    StringBuilder record = new StringBuilder("before");
    RecordCopy copy = RecordCopy.of(record, Optional.of(OWN));
    record.append(" and after");
    assertEquals("before", described(copy).getText());
  }

  @Test
  void longJsonAndLongTextAreCutBetweenCharacters() {
    String text = "x".repeat(RecordCopy.MAX_CHARS - 1) + "\ud83d\ude00";
    TapSample own = sample(new StringBuilder(text), OWN);
    assertEquals("x".repeat(RecordCopy.MAX_CHARS - 1), own.getText());
    TapSample json = sample(text, Serializers.of(String.class));
    assertEquals(RecordCopy.MAX_CHARS, json.getText().length());
    assertTrue(own.getCut() && json.getCut());
  }

  @Test
  void aSerializerThatNeverStopsWritingIsStopped() {
    Serializer<String> endless =
        Serializers.of(
            "endless",
            (text, out) -> {
              while (true) {
                out.writeUTF(text);
              }
            },
            in -> "");
    assertEquals("it has more than 256 KiB", sample("x", endless).getTrouble());
  }

  @Test
  void whateverTheJobsCodeThrowsBecomesALine() {
    Serializer<String> unwritable =
        Serializers.of(
            "broken",
            (text, out) -> {
              throw new IOException("no");
            },
            in -> "");
    assertEquals("text", sample("text", unwritable).getText());
    Serializer<String> unreadable = Serializers.of("broken", (text, out) -> {}, in -> in.readUTF());
    assertTrue(sample("x", unreadable).getTrouble().startsWith("its serializer threw "));
    Shown throwing =
        new Shown(
            () -> {
              throw new StackOverflowError("deep");
            });
    assertEquals(
        "its toString threw StackOverflowError: deep",
        described(RecordCopy.of(throwing, Optional.empty())).getTrouble());
  }
}
