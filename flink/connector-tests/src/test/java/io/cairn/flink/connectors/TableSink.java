package io.cairn.flink.connectors;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.flink.api.common.serialization.SimpleStringEncoder;
import org.apache.flink.connector.file.sink.FileSink;
import org.apache.flink.streaming.api.datastream.DataStream;
import org.apache.flink.streaming.api.functions.sink.filesystem.rollingpolicies.OnCheckpointRollingPolicy;
import org.apache.flink.table.api.bridge.java.StreamTableEnvironment;
import org.apache.flink.table.data.GenericRowData;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.runtime.typeutils.InternalTypeInfo;
import org.apache.flink.table.types.logical.BigIntType;
import org.apache.hadoop.conf.Configuration;
import org.apache.iceberg.DistributionMode;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.Schema;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.data.IcebergGenerics;
import org.apache.iceberg.flink.CatalogLoader;
import org.apache.iceberg.flink.TableLoader;
import org.apache.iceberg.flink.sink.FlinkSink;
import org.apache.iceberg.flink.sink.IcebergSink;
import org.apache.iceberg.flink.sink.dynamic.DynamicIcebergSink;
import org.apache.iceberg.flink.sink.dynamic.DynamicRecord;
import org.apache.iceberg.flink.sink.dynamic.DynamicRecordGenerator;
import org.apache.iceberg.hadoop.HadoopTables;
import org.apache.iceberg.types.Types;
import org.apache.paimon.flink.sink.FlinkSinkBuilder;
import org.apache.paimon.fs.local.LocalFileIO;
import org.apache.paimon.schema.SchemaManager;
import org.apache.paimon.table.FileStoreTable;
import org.apache.paimon.table.FileStoreTableFactory;
import org.apache.paimon.table.source.ReadBuilder;
import org.apache.paimon.types.DataTypes;

/** The ways to write numbers to a table on the local disk. Each format's own library reads it. */
enum TableSink {
  ICEBERG_FLINK_SINK,
  ICEBERG_SINK,
  ICEBERG_DYNAMIC_SINK,
  ICEBERG_SQL,
  PAIMON,
  PAIMON_SQL,
  FILE_SINK,
  PARTITIONED_FILES_SQL;

  private static final Schema SCHEMA =
      new Schema(Types.NestedField.optional(1, "n", Types.LongType.get()));

  private static Path table(Path root) {
    return root.resolve("db.db").resolve("numbers");
  }

  private static Path icebergTable(Path root) {
    return root.resolve("db").resolve("numbers");
  }

  private static org.apache.paimon.fs.Path paimonPath(Path root) {
    return new org.apache.paimon.fs.Path(table(root).toString());
  }

  private static FileStoreTable paimonTable(Path root) {
    return FileStoreTableFactory.create(LocalFileIO.create(), paimonPath(root));
  }

  /** Creates the empty table below a directory. */
  void create(Path root) throws Exception {
    if (name().startsWith("ICEBERG")) {
      var unused = new HadoopTables().create(SCHEMA, icebergTable(root).toString());
    } else if (name().startsWith("PAIMON")) {
      var schema =
          org.apache.paimon.schema.Schema.newBuilder()
              .column("n", DataTypes.BIGINT())
              .options(Map.of("bucket", "1", "bucket-key", "n", "file.format", "avro"));
      var unused =
          new SchemaManager(LocalFileIO.create(), paimonPath(root)).createTable(schema.build());
    } else {
      Files.createDirectories(table(root));
    }
  }

  /** Adds the sink to a job. Files and Paimon's SQL cannot overwrite in streaming mode. */
  void write(DataStream<Long> numbers, Path root, boolean overwrites) {
    TableLoader iceberg = TableLoader.fromHadoopTable(icebergTable(root).toString());
    switch (this) {
      case ICEBERG_FLINK_SINK ->
          FlinkSink.forRowData(rows(numbers)).tableLoader(iceberg).overwrite(overwrites).append();
      case ICEBERG_SINK ->
          IcebergSink.forRowData(rows(numbers)).tableLoader(iceberg).overwrite(overwrites).append();
      case ICEBERG_DYNAMIC_SINK ->
          DynamicIcebergSink.forInput(numbers)
              .generator(dynamicRecords())
              .catalogLoader(
                  CatalogLoader.hadoop(
                      "lake", new Configuration(), Map.of("warehouse", root.toString())))
              .overwrite(overwrites)
              .append();
      case ICEBERG_SQL ->
          insert(
              numbers,
              "CREATE CATALOG lake WITH ('type' = 'iceberg', 'catalog-type' = 'hadoop',"
                  + (" 'warehouse' = '" + root + "')"),
              "lake.db.numbers /*+ OPTIONS('overwrite-enabled' = '" + overwrites + "') */",
              "*");
      case PAIMON -> {
        var builder = new FlinkSinkBuilder(paimonTable(root)).forRowData(rows(numbers));
        var unused = (overwrites ? builder.overwrite() : builder).build();
      }
      case PAIMON_SQL ->
          insert(
              numbers,
              "CREATE CATALOG lake WITH ('type' = 'paimon', 'warehouse' = '" + root + "')",
              "lake.db.numbers",
              "*");
      case FILE_SINK ->
          numbers.sinkTo(
              FileSink.forRowFormat(
                      new org.apache.flink.core.fs.Path(table(root).toUri()),
                      new SimpleStringEncoder<Long>())
                  .withRollingPolicy(OnCheckpointRollingPolicy.build())
                  .build());
      case PARTITIONED_FILES_SQL ->
          insert(
              numbers,
              """
              CREATE TABLE files (n BIGINT, parity BIGINT) PARTITIONED BY (parity)
              WITH ('connector' = 'filesystem', 'path' = '%s', 'format' = 'csv',
                'sink.rolling-policy.file-size' = '1 b',
                'sink.partition-commit.policy.kind' = 'success-file')
              """
                  .formatted(table(root).toUri()),
              "files",
              "f0, f0 % 2");
    }
  }

  private static DataStream<RowData> rows(DataStream<Long> numbers) {
    return numbers.map(n -> GenericRowData.of(n), InternalTypeInfo.ofFields(new BigIntType()));
  }

  private static DynamicRecordGenerator<Long> dynamicRecords() {
    return (n, out) ->
        out.collect(
            new DynamicRecord(
                TableIdentifier.of("db", "numbers"),
                "main",
                SCHEMA,
                GenericRowData.of(n),
                PartitionSpec.unpartitioned(),
                DistributionMode.NONE,
                1));
  }

  private static void insert(DataStream<Long> numbers, String create, String into, String columns) {
    var tables = StreamTableEnvironment.create(numbers.getExecutionEnvironment());
    tables.createTemporaryView("input", numbers);
    tables.executeSql(create);
    tables
        .createStatementSet()
        .addInsertSql("INSERT INTO " + into + " SELECT " + columns + " FROM input")
        .attachAsDataStream();
  }

  /** Returns the committed numbers in their order. */
  List<Long> read(Path root) throws IOException {
    List<Long> numbers = new ArrayList<>();
    if (name().startsWith("ICEBERG")) {
      var table = new HadoopTables().load(icebergTable(root).toString());
      try (var rows = IcebergGenerics.read(table).build()) {
        rows.forEach(row -> numbers.add(row.get(0, Long.class)));
      }
    } else if (name().startsWith("PAIMON")) {
      ReadBuilder reading = paimonTable(root).newReadBuilder();
      reading
          .newRead()
          .createReader(reading.newScan().plan())
          .forEachRemaining(row -> numbers.add(row.getLong(0)));
    } else {
      for (Path file : visibleFiles(root)) {
        Files.readAllLines(file).forEach(line -> numbers.add(Long.valueOf(line)));
      }
    }
    return numbers.stream().sorted().toList();
  }

  /** Returns the number of snapshots, or for files the number of partitions with a mark. */
  long commits(Path root) throws IOException {
    if (name().startsWith("ICEBERG")) {
      var table = new HadoopTables().load(icebergTable(root).toString());
      // The dynamic sink creates its branch with an empty append.
      return table.history().stream()
          .map(entry -> table.snapshot(entry.snapshotId()))
          .filter(
              one ->
                  !one.operation().equals("append") || one.summary().containsKey("added-records"))
          .count();
    }
    return name().startsWith("PAIMON")
        ? paimonTable(root).snapshotManager().snapshotCount()
        : visibleFiles(root).stream().filter(file -> file.endsWith("_SUCCESS")).count();
  }

  private static List<Path> visibleFiles(Path root) throws IOException {
    try (Stream<Path> all = Files.walk(table(root))) {
      return all.filter(Files::isRegularFile)
          .filter(file -> !String.valueOf(file.getFileName()).startsWith("."))
          .toList();
    }
  }
}
