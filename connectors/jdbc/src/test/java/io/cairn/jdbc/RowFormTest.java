package io.cairn.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.cairn.api.Change;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.OffsetDateTime;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RowFormTest {
  record Note(int id, String body) {}

  private final Writing writing = Writing.changes("notes", List.of("id", "body"), List.of("id"));
  private final RowForm<Note> form = new RowForm<>(Note.class, writing);

  /** Checkpoints hold these bytes. */
  @Test
  void theFormOfStagedChangesStays() throws Exception {
    String start = "e9b071ba" + "0003" + "690000000000000001"; // the writing, three values, the id

    assertEquals(List.of("id", "body", "(change)"), writing.names());
    assertEquals(start + "740000000161" + "740000000175", hex(Change.upsert(new Note(1, "a"))));
    assertEquals(start + "740000000161" + "740000000164", hex(Change.delete(new Note(1, "a"))));
    assertEquals(
        start + "30" + "7400000003752b2d", hex(Change.upsert(Note.class, Map.of("id", 1))));
    assertEquals(
        start + "30" + "7400000003642b2d", hex(Change.delete(Note.class, Map.of("id", 1))));
  }

  private String hex(Change<Note> change) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    new RowBytes().write(form.changeRow(change), new DataOutputStream(bytes));
    return HexFormat.of().formatHex(bytes.toByteArray());
  }

  @Test
  void allChangesOfAKeyGoToOneInstance() {
    int hash = form.keyHashOfChange(Change.upsert(new Note(1, "a")));

    assertEquals(hash, form.keyHashOfChange(Change.upsert(new Note(1, "b"))));
    assertEquals(hash, form.keyHashOfChange(Change.delete(Note.class, Map.of("id", 1))));
    assertNotEquals(hash, form.keyHashOfChange(Change.upsert(new Note(2, "a"))));
  }

  @Test
  void valuesThatADatabaseTakesForOneKeyGoToOneInstance() {
    assertEquals(KeyHash.of(new BigDecimal("1.0")), KeyHash.of(new BigDecimal("1.00")));
    assertEquals(KeyHash.of("Berlin"), KeyHash.of("berlin "));
    assertEquals(KeyHash.of("NEW"), KeyHash.of(Thread.State.NEW));
    assertEquals(KeyHash.of(new byte[] {1}), KeyHash.of(new byte[] {1}));
    assertEquals(
        KeyHash.of(OffsetDateTime.parse("2001-01-01T01:00+01:00")),
        KeyHash.of(OffsetDateTime.parse("2001-01-01T00:00Z")));
  }
}
