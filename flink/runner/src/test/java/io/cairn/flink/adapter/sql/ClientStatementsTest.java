package io.cairn.flink.adapter.sql;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.apache.flink.configuration.Configuration;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that a script is refused before any of its statements has run. */
final class ClientStatementsTest {
  private static void run(String script) {
    new SqlSession(
            new Configuration(),
            settings -> {
              throw new IOException("a statement has run");
            })
        .run(List.of(Map.entry("job.sql", script)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          create materialized table t AS SELECT 1  | materialized table
          CREATE OR ALTER MATERIALIZED TABLE t     | materialized table
          ALTER MATERIALIZED TABLE t RESUME        | materialized table
          SHOW JOBS                                | cairn job list
          DESCRIBE JOB '1f'                        | cairn job show
          STOP JOB '1f' WITH SAVEPOINT             | cairn job stop
          REMOVE JAR 'a.jar'                       | ADD JAR
          UPDATE t SET a = 1                       | batch mode
          SET 'execution.runtime-mode' = 'batch'   | no batch mode
          """)
  void aStatementThatCannotWorkIsRefusedFirst(String statement, String reason) {
    assertThatThrownBy(() -> run("SHOW TABLES;\n" + statement + ";"))
        .hasMessageStartingWith("job.sql:2: ")
        .hasMessageContaining(reason);
  }

  @Test
  void aTableMayBeCalledJob() {
    assertThatThrownBy(() -> run("DESCRIBE job;")).hasRootCauseMessage("a statement has run");
  }

  @Test
  void nothingAfterQuitIsLookedAt() {
    Assertions.assertDoesNotThrow(() -> run("CLEAR; quit; SHOW JOBS; SHOW TABLES;"));
  }
}
