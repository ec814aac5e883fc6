package io.cairn.flink.exact;

import io.cairn.api.JobArguments;
import io.cairn.flink.FlinkProgram;
import java.nio.file.Path;
import java.util.List;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.streaming.api.datastream.DataStream;
import org.apache.flink.streaming.api.datastream.SingleOutputStreamOperator;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.table.api.DataTypes;
import org.apache.flink.table.api.Schema;
import org.apache.flink.table.api.bridge.java.StreamTableEnvironment;
import org.apache.flink.table.connector.ChangelogMode;
import org.apache.flink.types.Row;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the results of SQL statements under faults with Flink's. */
@Tag("slow")
final class SqlTest {

  @TempDir Path directory;

  /** Gives each number n a key k and a value v. */
  private static SingleOutputStreamOperator<Row> rows(DataStream<Long> numbers) {
    return numbers.map(
        n -> Row.of(n, n % 18, n * n % 101),
        Types.ROW_NAMED(new String[] {"n", "k", "v"}, Types.LONG, Types.LONG, Types.LONG));
  }

  /** Creates the table {@code t} of these rows, with their time in the column {@code ts}. */
  private static StreamTableEnvironment tables(
      StreamExecutionEnvironment env, DataStream<Row> rows) {
    StreamTableEnvironment tables = StreamTableEnvironment.create(env);
    tables.getConfig().set("table.local-time-zone", "UTC");
    tables.createTemporaryView(
        "t",
        rows,
        Schema.newBuilder()
            .columnByMetadata("ts", DataTypes.TIMESTAMP_LTZ(3), "rowtime")
            .watermark("ts", "SOURCE_WATERMARK()")
            .build());
    return tables;
  }

  private static FlinkProgram query(String sql) {
    return FlinkProgram.of(
        (env, arguments) ->
            write(env, tables(env, rows(Numbers.read(env, arguments))), sql, arguments));
  }

  private static void write(
      StreamExecutionEnvironment env, StreamTableEnvironment tables, String sql, JobArguments given)
      throws Exception {
    Schema derived = Schema.newBuilder().build();
    Lines.write(
        tables.toChangelogStream(tables.sqlQuery(sql), derived, ChangelogMode.all()), given);
    env.execute();
  }

  private void check(FlinkProgram program, List<Fault> faults) throws Exception {
    SameAsFlink.of(directory, program).comparing(Lines::addedUp).check(faults);
  }

  @Test
  void windowsThatAreGroupedAgain() throws Exception {
    check(
        query(
            """
            SELECT k, COUNT(*), MAX(total) FROM (
              SELECT k, SUM(v) AS total
              FROM TABLE(TUMBLE(TABLE t, DESCRIPTOR(ts), INTERVAL '1' SECOND))
              GROUP BY k, window_start, window_end)
            GROUP BY k"""),
        Fault.FEW);
  }

  @Tag("full")
  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT a.n, b.n FROM t a LEFT JOIN t b ON a.n = b.v",
        "SELECT * FROM (SELECT k, n, ROW_NUMBER() OVER (PARTITION BY k ORDER BY"
            + " n DESC) AS r FROM t) WHERE r <= 3",
        "SELECT n, SUM(v) OVER (PARTITION BY k ORDER BY ts ROWS 3 PRECEDING) FROM t",
        "SELECT * FROM t MATCH_RECOGNIZE (PARTITION BY k ORDER BY ts MEASURES"
            + " A.n AS x, B.n AS y PATTERN (A B) DEFINE B AS B.v > A.v)"
      })
  void joinsTopNOverAndPatterns(String sql) throws Exception {
    check(query(sql), Fault.FEW);
  }

  @Tag("full")
  @Test
  void groupsInMiniBatches() throws Exception {
    check(
        query("SELECT k, SUM(v), COUNT(DISTINCT v) FROM t GROUP BY k")
            .with("table.exec.mini-batch.enabled", "true")
            .with("table.exec.mini-batch.size", "70")
            .with("table.exec.mini-batch.allow-latency", "5 s"),
        Fault.FEW);
  }
}
