package io.cairn.flink.connectors;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.apache.flink.core.fs.FileSystem;
import org.apache.flink.core.fs.Path;

/**
 * A SQL job that writes numbers to five tables, with its input and a plain computation of what the
 * tables must hold. Only one thread at a time may use an instance.
 *
 * <p>Two tables of Paimon add up what they get, and the files keep each number, so these three show
 * a commit that is lost or repeated. The other two are upserted from Flink's state. One of them
 * sums the changelog of a table, and so shows a change that the streaming read loses or repeats.
 */
final class Lake {
  /** The numbers in one file of the input. */
  static final int BATCH = 25;

  private static final String DEFINITIONS =
      """
      CREATE CATALOG p WITH ('type' = 'paimon', 'warehouse' = '$root/paimon');
      CREATE CATALOG i WITH ('type' = 'iceberg', 'catalog-type' = 'hadoop',
        'warehouse' = '$root/iceberg');
      CREATE DATABASE IF NOT EXISTS p.db;
      CREATE DATABASE IF NOT EXISTS i.db;
      CREATE TABLE IF NOT EXISTS p.db.fixed_buckets $columns WITH ($paimon, $adds,
        'bucket' = '3', 'changelog-producer' = 'lookup');
      CREATE TABLE IF NOT EXISTS p.db.dynamic_buckets $columns WITH ($paimon, $adds,
        'bucket' = '-1', 'dynamic-bucket.target-row-num' = '20',
        'sink.savepoint.auto-tag' = 'true');
      CREATE TABLE IF NOT EXISTS p.db.totals $columns WITH ($paimon, 'bucket' = '1');
      CREATE TABLE IF NOT EXISTS i.db.upserts $columns
        WITH ('format-version' = '2', 'write.upsert.enabled' = 'true');
      CREATE TEMPORARY TABLE files (id BIGINT, hundred BIGINT) PARTITIONED BY (hundred)
        WITH ('connector' = 'filesystem', 'path' = '$root/files', 'format' = 'csv',
          'auto-compaction' = 'true', 'sink.parallelism' = '2',
          'sink.partition-commit.policy.kind' = 'success-file');
      CREATE TEMPORARY TABLE arrivals (id BIGINT) WITH ('connector' = 'filesystem',
        'path' = '$root/input', 'format' = 'csv', 'source.monitor-interval' = '200 ms');
      CREATE TEMPORARY VIEW numbers AS SELECT id FROM arrivals WHERE id > -$version;
      EXECUTE STATEMENT SET BEGIN
        INSERT INTO p.db.fixed_buckets SELECT MOD(id, CAST(31 AS BIGINT)), 1, id FROM numbers;
        INSERT INTO p.db.dynamic_buckets SELECT MOD(id, CAST(97 AS BIGINT)), 1, id FROM numbers;
        INSERT INTO p.db.totals SELECT k / 8, SUM(n), SUM(s) FROM p.db.fixed_buckets
          /*+ OPTIONS('consumer-id' = 'totals', 'consumer.expiration-time' = '1 d',
            'continuous.discovery-interval' = '200 ms') */ GROUP BY k / 8;
        INSERT INTO i.db.upserts SELECT id / 40, COUNT(*), SUM(id) FROM numbers GROUP BY id / 40;
        INSERT INTO files SELECT id, id / 100 FROM numbers;
      END
      """
          .replace("$columns", "(k BIGINT PRIMARY KEY NOT ENFORCED, n BIGINT, s BIGINT)")
          .replace("$paimon", "'file.format' = 'avro', 'write-buffer-size' = '8 mb'")
          .replace(
              "$adds",
              "'merge-engine' = 'aggregation', 'fields.default-aggregate-function' = 'sum'");

  private final String root;
  private final LakeReader reader;

  /** The numbers that the job has read a second time, because it has returned to older state. */
  private final List<Long> repeated = new ArrayList<>();

  private long fed;

  /** Creates the directory of the input below a URI. */
  Lake(String root) throws IOException {
    this.root = root;
    reader = new LakeReader(root);
    Path input = new Path(root, "input");
    assertTrue(input.getFileSystem().mkdirs(input));
  }

  /**
   * Returns Flink's settings for the job.
   *
   * @param newerSink whether to use {@code IcebergSink} instead of the default, {@code FlinkSink}
   */
  static Map<String, String> settings(String interval, boolean newerSink) {
    return Map.of(
        "parallelism.default", "2",
        "execution.checkpointing.interval", interval,
        "table.exec.iceberg.use-v2-sink", Boolean.toString(newerSink),
        "table.exec.sink.upsert-materialize", "NONE",
        // Paimon fails on purpose whenever a restore has had to commit.
        "restart-strategy.type", "fixed-delay",
        "restart-strategy.fixed-delay.attempts", "5",
        "restart-strategy.fixed-delay.delay", "200 ms");
  }

  /**
   * Returns the job's statements. All versions from 1 on compute the same. The file sink has a
   * parallelism of its own, because Flink's compaction cannot restore its state into more subtasks.
   */
  List<String> statements(int version) {
    String text = DEFINITIONS.replace("$root", root).replace("$version", Integer.toString(version));
    return List.of(text.split(";\n(?! |END)", -1));
  }

  LakeReader reader() {
    return reader;
  }

  /** Adds a batch of input. The file is renamed, so that the source never sees a part of it. */
  void feed() throws IOException {
    Path hidden = new Path(root, "input/." + fed);
    FileSystem files = hidden.getFileSystem();
    try (OutputStream out = files.create(hidden, FileSystem.WriteMode.NO_OVERWRITE)) {
      for (long number = fed; number < fed + BATCH; number++) {
        out.write((number + "\n").getBytes(UTF_8));
      }
    }
    assertTrue(files.rename(hidden, new Path(root, "input/numbers-" + fed)));
    fed += BATCH;
  }

  /** Returns how many numbers the input has. */
  long fed() {
    return fed;
  }

  /** Notes that the job returns to state that it had after this many numbers. */
  void returnTo(long position) {
    LongStream.range(position, fed).forEach(repeated::add);
  }

  private LongStream written() {
    return LongStream.concat(LongStream.range(0, fed), repeated.stream().mapToLong(n -> n));
  }

  /** Returns the rows that the table with dynamic buckets must have now. */
  List<String> expectedInDynamicBuckets() {
    return sums(written(), n -> n % 97);
  }

  /** Returns how the first table that is not exact differs, or nothing if all are exact. */
  Optional<String> difference() throws IOException {
    List<String> lines = written().mapToObj(n -> "hundred=" + n / 100 + "," + n).sorted().toList();
    Map<String, Table> tables = new LinkedHashMap<>();
    tables.put("totals", paimon("totals", sums(written(), n -> n % 31 / 8)));
    tables.put("fixed", paimon("fixed_buckets", sums(written(), n -> n % 31)));
    tables.put("dynamic", paimon("dynamic_buckets", expectedInDynamicBuckets()));
    tables.put("files", new Table(lines, reader::files));
    tables.put("upserts", new Table(sums(LongStream.range(0, fed), n -> n / 40), reader::iceberg));
    for (Map.Entry<String, Table> table : tables.entrySet()) {
      List<String> expected = table.getValue().expected();
      List<String> found = table.getValue().rows().read();
      if (!found.equals(expected)) {
        return Optional.of(
            "%s lacks %s, and has %s instead"
                .formatted(table.getKey(), without(expected, found), without(found, expected)));
      }
    }
    return Optional.empty();
  }

  private interface Rows {
    List<String> read() throws IOException;
  }

  private record Table(List<String> expected, Rows rows) {}

  private Table paimon(String name, List<String> expected) {
    return new Table(expected, () -> reader.paimon(name, Map.of()));
  }

  /** Returns a sorted row for each key, with the count and the sum of its numbers. */
  private static List<String> sums(LongStream numbers, LongUnaryOperator key) {
    Map<Long, LongSummaryStatistics> groups =
        numbers
            .boxed()
            .collect(Collectors.groupingBy(key::applyAsLong, Collectors.summarizingLong(n -> n)));
    return groups.entrySet().stream()
        .map(one -> one.getKey() + "," + one.getValue().getCount() + "," + one.getValue().getSum())
        .sorted()
        .toList();
  }

  private static List<String> without(List<String> rows, List<String> others) {
    List<String> rest = new ArrayList<>(rows);
    others.forEach(rest::remove);
    return rest.stream().limit(10).toList();
  }
}
