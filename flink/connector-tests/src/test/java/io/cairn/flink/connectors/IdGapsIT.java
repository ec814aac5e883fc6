package io.cairn.flink.connectors;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.flink.FlinkCluster;
import io.cairn.flink.FlinkProgram;
import java.nio.file.Path;
import java.util.Map;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.table.api.bridge.java.StreamTableEnvironment;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Plans jobs with the real connectors, and checks which of them avoid gaps in checkpoint ids. */
@Tag("slow")
class IdGapsIT {
  private static final String TABLES =
      """
      CREATE TABLE numbers (n BIGINT) WITH ('connector' = 'datagen');
      CREATE TABLE topic (n BIGINT) WITH ('connector' = 'kafka', 'topic' = 'n', 'format' = 'csv',
        'properties.bootstrap.servers' = 'localhost:1',
        'sink.delivery-guarantee' = 'exactly-once', 'sink.transactional-id-prefix' = 'n');
      CREATE CATALOG i WITH ('type' = 'iceberg', 'catalog-type' = 'hadoop', 'warehouse' = '$root');
      CREATE DATABASE IF NOT EXISTS i.db;
      CREATE TABLE IF NOT EXISTS i.db.lake (n BIGINT)""";

  @TempDir Path directory;

  private boolean avoidsGaps(String... sinks) {
    FlinkProgram program =
        FlinkProgram.of(
            (StreamExecutionEnvironment flink) -> {
              flink.enableCheckpointing(1_000);
              StreamTableEnvironment tables = StreamTableEnvironment.create(flink);
              for (String statement :
                  TABLES.replace("$root", directory.toUri().toString()).split(";", -1)) {
                tables.executeSql(statement);
              }
              var inserts = tables.createStatementSet();
              for (String sink : sinks) {
                inserts.addInsertSql("INSERT INTO " + sink + " SELECT n FROM numbers");
              }
              inserts.attachAsDataStream();
              flink.execute();
            });
    return FlinkCluster.plan(program, Map.of()).avoidsGaps();
  }

  @Test
  void onlyAJobThatCommitsToKafkaAndToNoTableAvoidsGaps() {
    assertTrue(avoidsGaps("topic"));
    assertFalse(avoidsGaps("i.db.lake"));
    assertFalse(avoidsGaps("topic", "i.db.lake"));
  }
}
