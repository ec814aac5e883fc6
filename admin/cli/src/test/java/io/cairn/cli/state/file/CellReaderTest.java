package io.cairn.cli.state.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.Serializers;
import io.cairn.statereader.StateLayout;
import io.cairn.statereader.values.BadValueException;
import io.cairn.statereader.values.JsonText;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A null that the job has stored stays without {@code --allow-null}, but a file may add none. */
class CellReaderTest {
  public record Item(Long price) {}

  public record Order(Long discount, List<Item> items, Optional<String> note, int count) {}

  private static final String STORED =
      "{'discount':null,'items':[{'price':null}],'note':'x','count':1}";

  private final StateLayout state =
      new StateLayout(
          "order", "value<" + Serializers.records(Order.class).schema() + ">", Map.of());

  private String imported(String fields) {
    var reader = new CellReader(FileKind.JSON_LINES, new ReadOptions(null, null, false, false));
    byte[] stored = state.values().encode(JsonText.parse(STORED.replace('\'', '"')));
    GivenValue given =
        reader.value(JsonText.parse(fields.replace('\'', '"')), state.values(), null);
    return state
        .values()
        .show(reader.resolve(given, state, stored, true))
        .toString()
        .replace('"', '\'');
  }

  @Test
  void aListIsReplacedBesideAStoredNull() {
    assertEquals(STORED.replace("'price':null", "'price':5"), imported("{'items':[{'price':5}]}"));
  }

  @Test
  void anOptionalIsEmptiedBesideAStoredNull() {
    assertEquals(STORED.replace("'x'", "null"), imported("{'note':null}"));
  }

  @Test
  void aFileMayRepeatTheStoredNulls() {
    assertEquals(
        STORED.replace('1', '2'), imported("{'discount':null,'items':[{'price':null}],'count':2}"));
  }

  @Test
  void aNewNullIsRefusedUnderItsOwnName() {
    var refusal = assertThrows(BadValueException.class, () -> imported("{'count':null}"));

    assertEquals("count", refusal.path());
    assertTrue(String.valueOf(refusal.getMessage()).contains("--allow-null"));
  }
}
