package io.cairn.coordinator.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.state.value.Field;
import io.cairn.coordinator.state.value.NotStored;
import io.cairn.coordinator.state.value.Reserved;
import io.cairn.protocol.FormatLevel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * docs/coordinator.proto is the schema of the codecs, so that every change of a stored format shows
 * as a diff. Deriving it visits every stored record, and so enforces the rules of their
 * annotations. {@link SchemaDecodingTest} proves that the file describes the real bytes.
 */
class SchemaFileTest {
  private static final Path FILE = Path.of("..", "..", "docs", "coordinator.proto");
  private static final String COMMAND =
      "mvn -pl raft-coordinator/cluster-state -am test -Dtest=SchemaFileTest"
          + " -Dcairn.reference=write";

  @Test
  void theFileIsTheSchemaOfTheCodecs() throws IOException {
    String wanted = SchemaText.of(SchemaBuilder.stored(), COMMAND);
    if ("write".equals(System.getProperty("cairn.reference"))) {
      Files.writeString(FILE, wanted);
    }
    List<String> found = Files.readAllLines(FILE);
    List<String> lines = wanted.lines().toList();
    String cure = " differs from the codecs. If the change is intended, run: " + COMMAND;
    for (int i = 0; i < Math.min(lines.size(), found.size()); i++) {
      assertEquals(lines.get(i), found.get(i), "line " + (i + 1) + " of " + FILE + cure);
    }
    assertEquals(lines.size(), found.size(), "the length of " + FILE + cure);
  }

  record Forgetful(@Field(1) long kept, long forgotten) {}

  record Outer(@Field(1) List<Forgetful> inner) {}

  record Undecided(@Field(1) @NotStored("computed") long both) {}

  @Test
  void aComponentMustHaveEitherANumberOrAReasonToHaveNone() {
    String rule = " must have either a number (@Field) or a reason to have none (@NotStored)";
    assertEquals("Forgetful.forgotten" + rule, refusal(Forgetful.class));
    assertEquals("Forgetful.forgotten" + rule, refusal(Outer.class));
    assertEquals("Undecided.both" + rule, refusal(Undecided.class));
  }

  record Cached(@Field(1) long kept, @NotStored("computed") long hash) {}

  @Test
  void aComponentThatIsNotStoredIsReadAsZero() {
    byte[] bytes = RecordCodec.encode(new Cached(7, 8));
    assertEquals(new Cached(7, 0), RecordCodec.decode(Cached.class, bytes));
  }

  @Reserved("2, 4 to 6")
  record Reusing(@Field(1) long first, @Field(3) long second, @Field(6) long again) {}

  @Reserved("2")
  record Skipping(@Field(1) long first, @Field(4) long second) {}

  record Early(@Field(value = 1, level = FormatLevel.NEWEST + 1) long unknown) {}

  @Test
  void reservedNumbersUnlistedGapsAndUnknownLevelsAreRefused() {
    assertRefused(Reusing.class, "again has a reserved number");
    assertRefused(Skipping.class, "second skips number 3: list it in @Reserved");
    assertRefused(Early.class, "but FormatLevel.NEWEST is " + FormatLevel.NEWEST);
  }

  private static void assertRefused(Class<?> record, String ending) {
    String message = refusal(record);
    assertTrue(message.endsWith(ending), message);
  }

  private static String refusal(Class<?> record) {
    return assertThrows(IllegalStateException.class, () -> SchemaBuilder.of(record)).getMessage();
  }
}
