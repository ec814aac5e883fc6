package io.cairn.formats;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.files.BrokenRecordException;
import io.cairn.api.files.FileFormat;
import io.cairn.api.files.RecordWriter;
import io.cairn.formats.AnyRecordTest.Kind;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Writers write null components, and readers refuse them where they are required. */
class NullsTest {
  record Address(String city) {}

  record Order(
      int id, String shop, BigDecimal amount, Address to, List<String> tags, Optional<Long> rank) {}

  record Sale(int id, String shop, BigDecimal amount, Instant at, Address to, List<String> tags) {}

  record Counts(Map<String, Integer> byName, Map<Address, Integer> byAddress) {}

  @Required
  record Complete(int id, BigDecimal amount, Optional<Long> rank) {}

  record Partly(String shop, @Required Address to) {}

  record Nested(Complete order) {}

  @SuppressWarnings("NullOptional") // A job can make this mistake too.
  private static final Order NULLS = new Order(1, null, null, null, null, null);

  private static final Order NULLS_AS_READ = new Order(1, null, null, null, null, Optional.empty());

  private static String text(FileFormat<Order> format) throws IOException {
    return new String(MemoryFiles.written(format, List.of(NULLS)), UTF_8);
  }

  @ParameterizedTest
  @EnumSource
  void nullComponentsAreReadBackAsNull(Kind kind) throws Exception {
    FileFormat<Order> format = kind.of(Order.class);

    byte[] file = MemoryFiles.written(format, List.of(NULLS));

    assertEquals(List.of(NULLS_AS_READ), MemoryFiles.read(format, MemoryFiles.of(file)));
  }

  @Test
  void textFormatsWriteJsonNullAnEmptyCellOrTheChosenMarker() throws Exception {
    assertEquals(
        "{'id':1,'shop':null,'amount':null,'to':null,'tags':null,'rank':null}\n",
        text(JsonLines.of(Order.class)).replace('"', '\''));
    assertEquals("1,,,,,\r\n", text(Csv.of(Order.class).withoutHeader()));
    assertEquals("1,\\N,\\N,\\N,\\N,\\N\r\n", text(Csv.of(Order.class).withoutHeader().mysql()));
  }

  @ParameterizedTest
  @EnumSource(names = {"AVRO", "PARQUET"})
  void theColumnsOfAnEarlierReleaseHoldNullToo(Kind kind) throws Exception {
    Sale sale = new Sale(1, null, null, null, null, null);
    FileFormat<Sale> format = kind.of(Sale.class);

    byte[] file = MemoryFiles.written(format.ofVersion(1), List.of(sale));

    assertEquals(List.of(sale), MemoryFiles.read(format, MemoryFiles.of(file)));
  }

  @Test
  void messagesCarryNullComponents() throws Exception {
    for (var forms :
        List.of(
            Messages.json(Order.class),
            Messages.avro(Order.class, Messages.avroSchema(Order.class)))) {
      assertEquals(NULLS_AS_READ, forms.get().read(forms.get().write(NULLS)));
    }
  }

  @ParameterizedTest
  @EnumSource
  void aNullKeyOfAMapIsRefusedWithTheNameOfItsComponent(Kind kind) throws Exception {
    Map<String, Counts> cases =
        Map.of(
            "byName", new Counts(Collections.singletonMap(null, 1), Map.of()),
            "byAddress", new Counts(Map.of(), Collections.singletonMap(null, 1)));

    for (Map.Entry<String, Counts> one : cases.entrySet()) {
      RecordWriter<Counts> writer = kind.of(Counts.class).begin(new ByteArrayOutputStream());
      IOException refused = assertThrows(IOException.class, () -> writer.write(one.getValue()));
      assertEquals(one.getKey() + " has a key that is null", refused.getMessage());
    }
  }

  @ParameterizedTest
  @EnumSource
  void aNullForARequiredComponentIsABrokenRecord(Kind kind) throws Exception {
    byte[] file = MemoryFiles.written(kind.of(Order.class), List.of(NULLS));

    assertBroken("amount", kind.of(Complete.class), file);
    assertBroken("to", kind.of(Partly.class), file);
  }

  private static void assertBroken(String component, FileFormat<?> format, byte[] file) {
    String message =
        assertThrows(
                BrokenRecordException.class, () -> MemoryFiles.read(format, MemoryFiles.of(file)))
            .getMessage();
    assertTrue(message.endsWith(component + " is required, but it is missing or null"), message);
  }

  @Test
  void aMessageWithoutARequiredFieldIsBrokenAndOtherFieldsMayStillBeMissing() throws Exception {
    BrokenRecordException broken =
        assertThrows(BrokenRecordException.class, () -> json(Nested.class, "{'order':{'id':1}}"));

    assertEquals("order.amount is required, but it is missing or null", broken.getMessage());
    assertEquals(
        new Complete(1, BigDecimal.TEN, Optional.empty()),
        json(Complete.class, "{'id':1,'amount':10}"));
    assertEquals(new Partly(null, new Address(null)), json(Partly.class, "{'to':{}}"));
  }

  private static <T extends Record> T json(Class<T> type, String text) throws Exception {
    return Messages.json(type).get().read(text.replace('\'', '"').getBytes(UTF_8));
  }
}
