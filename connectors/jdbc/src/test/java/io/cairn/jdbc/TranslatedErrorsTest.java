package io.cairn.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.sql.SQLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.postgresql.util.PSQLException;
import org.postgresql.util.PSQLState;
import org.postgresql.util.ServerErrorMessage;

/** PostgreSQL and its driver write their messages in another language than English. */
final class TranslatedErrorsTest {
  @ParameterizedTest
  @CsvSource({
    "42501, ExecWithCheckOptions, true",
    "42501, aclcheck_error, false",
    "54000, _bt_check_third_page, true",
    "54000, transformFromClauseItem, false",
    "U0001, exec_stmt_raise, true",
    "22023, jsonb_array_length, true"
  })
  void theServersRoutineTellsWhetherARowIsToBlame(String state, String routine, boolean ofRow) {
    String fields = String.join("\0", "SFEHLER", "C" + state, "Mgeht nicht", "R" + routine, "");
    SQLException error = new PSQLException(new ServerErrorMessage(fields));

    assertEquals(ofRow, RowErrors.concernsRow(Dialect.POSTGRESQL, error));
  }

  @Test
  void aParameterWithoutAValueIsNotTheFaultOfARow() {
    SQLException error = new PSQLException("Kein Wert", PSQLState.INVALID_PARAMETER_VALUE);

    assertFalse(RowErrors.concernsRow(Dialect.POSTGRESQL, error));
  }
}
