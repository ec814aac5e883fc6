package io.cairn.connect;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.sql.SQLException;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** PostgreSQL's driver writes its messages in another language than English. */
final class TranslatedErrorsTest {
  @Test
  void theValuesOfARowStayHidden() {
    SQLException reason =
        new SQLException("org.postgresql.util.PSQLException: ERREUR: doublon\n  Détail : (secret)");
    SQLException batch = new SQLException("Lot 0 INSERT ('secret'), voir getNextException", reason);

    assertEquals(
        "a batch of statements was aborted: org.postgresql.util.PSQLException: ERREUR: doublon",
        new Failures(Map.of(), Set.of()).describe(batch));
  }
}
