package io.cairn.coordinator.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.codec.Schema.Member;
import io.cairn.protocol.FormatLevel;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * The fields of a released format level never change. So a new field that does not name a new level
 * fails here, and so does a field that is renumbered, retyped, or removed without reserving its
 * number. Regenerating docs/coordinator.proto does not silence this test.
 *
 * <p>Each line of {@code golden/released-fields.txt} has a level, the field numbers that lead from
 * a root to a message or enum, and the members that the level added there. It holds no Java names,
 * so records and components may be renamed.
 */
class ReleasedFieldsTest {
  /**
   * The highest level whose fields are frozen. When you raise it, add the lines that the test asks
   * for.
   */
  static final int RELEASED_LEVEL = 15;

  private final Schema schema = SchemaBuilder.stored();

  /** One field or constant: {@code member} is its number, with the type if it is a field. */
  private record Item(int level, String path, String member) {
    int number() {
      return Integer.parseInt(member.split(":", -1)[0]);
    }
  }

  @Test
  void onlyTheNewestLevelMayStillChange() {
    assertTrue(RELEASED_LEVEL >= FormatLevel.NEWEST - 1, "raise RELEASED_LEVEL");
  }

  @Test
  void nothingIsAddedToAReleasedLevel() throws IOException {
    List<Item> added = present();
    added.removeAll(released());
    assertEquals(
        "",
        lines(added),
        "older releases do not know these fields. Give a new field a level above "
            + RELEASED_LEVEL
            + "; if you have just raised RELEASED_LEVEL, append the lines to released-fields.txt");
  }

  @Test
  void everyReleasedFieldIsUnchangedOrReserved() throws IOException {
    List<Item> lost = released();
    lost.removeAll(present());
    lost.removeIf(this::isReserved);
    assertEquals(
        "", lines(lost), "stored data has these fields: keep them, or mark them @Reserved");
  }

  /** Whether its number is reserved, or that of a field on the way to it. */
  private boolean isReserved(Item item) {
    List<String> steps = List.of((item.path() + "." + item.number()).split("\\.", -1));
    Schema.Type type = schema.types().get(steps.get(0));
    for (String step : steps.subList(1, steps.size())) {
      int number = Integer.parseInt(step);
      if (type == null || type.reserves(number)) {
        return type != null;
      }
      type = type.member(number).map(next -> schema.types().get(next.shape().type())).orElse(null);
    }
    return false;
  }

  private List<Item> present() {
    List<Item> items = new ArrayList<>();
    schema.roots().forEach(root -> collect(schema.types().get(root), root, 1, items));
    return items;
  }

  private void collect(Schema.Type type, String path, int outerLevel, List<Item> items) {
    for (Member member : type.members()) {
      int level = Math.max(outerLevel, member.level().number());
      if (level > RELEASED_LEVEL) {
        continue;
      }
      Schema.Type inner = schema.types().get(member.shape().type());
      items.add(new Item(level, path, member.number() + describe(member.shape(), inner)));
      if (inner != null) {
        collect(inner, path + "." + member.number(), level, items);
      }
    }
  }

  /** As in {@code :int64}, {@code :string[]} and, if its absence means -1, {@code :int32=-1}. */
  private static String describe(Schema.Shape shape, Schema.Type inner) {
    if (shape.equals(Schema.Shape.CONSTANT)) {
      return "";
    }
    String scalar = shape.type().replace(" ", "");
    return ":"
        + (inner == null ? scalar : inner.isEnum() ? "enum" : "message")
        + (shape.repeated() ? "[]" : "")
        + (shape.absent() == 0 ? "" : "=" + shape.absent());
  }

  private static List<Item> released() throws IOException {
    List<Item> items = new ArrayList<>();
    for (String line : GoldenFilesTest.lines("released-fields.txt")) {
      List<String> words = List.of(line.split(" ", -1));
      for (String member : words.subList(2, words.size())) {
        items.add(new Item(Integer.parseInt(words.get(0)), words.get(1), member));
      }
    }
    return items;
  }

  private static String lines(Collection<Item> items) {
    Map<String, List<String>> lines = new TreeMap<>();
    for (Item item : items) {
      String head = item.level() + " " + item.path();
      lines.computeIfAbsent(head, first -> new ArrayList<>()).add(item.member());
    }
    return lines.entrySet().stream()
        .map(line -> "\n" + line.getKey() + " " + String.join(" ", line.getValue()))
        .collect(Collectors.joining());
  }
}
