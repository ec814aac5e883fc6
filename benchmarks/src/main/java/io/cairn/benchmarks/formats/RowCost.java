package io.cairn.benchmarks.formats;

import io.cairn.api.files.FileFormat;
import io.cairn.api.files.RecordWriter;
import io.cairn.formats.Avro;
import io.cairn.formats.Csv;
import io.cairn.formats.JsonLines;
import io.cairn.formats.Parquet;
import io.cairn.formats.Records;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.BiFunction;

/**
 * Measures the processor time needed to read or write one row of a file.
 *
 * <p>{@link FormatsCommand} compares two releases of Cairn, and loads this class once for each, in
 * separate class loaders. The older release may be as old as 0.2.0, so this class may use only the
 * API of that release. It is called through {@link BiFunction}, because all class loaders share the
 * JDK's interfaces. This class is not thread-safe.
 */
public final class RowCost implements BiFunction<String, Path, Double> {
  private static final int ROWS = 20_000;
  private static final long SEED = 1;

  /** A row of typical business data, with a mix of the types that release 0.2.0 could write. */
  public record Sale(
      long id,
      String customer,
      int pieces,
      double weight,
      boolean paid,
      LocalDate day,
      Instant at,
      BigDecimal price) {}

  /** A row that has only numbers and a string. Such a row is the cheapest to read and write. */
  public record Count(long id, String customer, int pieces, double weight) {}

  /** This directory has a subdirectory for each thread of the process. */
  private static final Path THREADS = Path.of("/proc/self/task");

  private final Map<String, Table<?>> tables = new HashMap<>();

  /** The rows to write, and their file format. */
  private record Table<T>(FileFormat<T> format, List<T> rows) {}

  /** Generates the rows. {@link FormatsCommand} calls this constructor by reflection. */
  public RowCost() {
    Random random = new Random(SEED);
    List<Sale> sales = new ArrayList<>();
    List<Count> counts = new ArrayList<>();
    for (int i = 0; i < ROWS; i++) {
      String customer = "Customer " + random.nextInt(5_000);
      int pieces = random.nextInt(1_000);
      double weight = random.nextInt(100_000) / 8.0;
      counts.add(new Count(i, customer, pieces, weight));
      sales.add(
          new Sale(
              i,
              customer,
              pieces,
              weight,
              random.nextBoolean(),
              LocalDate.ofEpochDay(19_000 + random.nextInt(1_000)),
              Instant.ofEpochMilli(1_700_000_000_000L + random.nextInt()),
              BigDecimal.valueOf(random.nextInt(1_000_000), 2)));
    }
    tables.put("csv", new Table<>(Csv.of(Sale.class), sales));
    tables.put("json", new Table<>(JsonLines.of(Sale.class), sales));
    tables.put("avro", new Table<>(Avro.of(Sale.class), sales));
    tables.put("parquet", new Table<>(Parquet.of(Sale.class), sales));
    tables.put("plain csv", new Table<>(Csv.of(Count.class), counts));
    tables.put("plain json", new Table<>(JsonLines.of(Count.class), counts));
    tables.put("plain avro", new Table<>(Avro.of(Count.class), counts));
    tables.put("plain parquet", new Table<>(Parquet.of(Count.class), counts));
  }

  /**
   * Reads or writes one file, and returns the processor time per row in nanoseconds.
   *
   * @param what the operation and the format, such as {@code read csv} or {@code write plain
   *     parquet}. The word {@code plain} selects rows of type {@link Count} instead of {@link
   *     Sale}.
   * @param file the file to read or write. It can be read only after an earlier call has written
   *     it.
   */
  @Override
  public Double apply(String what, Path file) {
    String[] words = what.split(" ", 2);
    Table<?> table = tables.get(words[1]);
    if (table == null) {
      throw new IllegalArgumentException(what);
    }
    try {
      long begin = processorNanos();
      if (words[0].equals("read")) {
        read(file, table.format);
      } else {
        write(file, table);
      }
      return (double) (processorNanos() - begin) / ROWS;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Returns the processor time of all threads, which includes garbage collection. Java's own API is
   * not used because its resolution is only 10 ms.
   */
  private static long processorNanos() throws IOException {
    long nanos = 0;
    try (DirectoryStream<Path> threads = Files.newDirectoryStream(THREADS)) {
      for (Path thread : threads) {
        String times = Files.readString(thread.resolve("schedstat"));
        nanos += Long.parseLong(times.substring(0, times.indexOf(' ')));
      }
    }
    return nanos;
  }

  private static void read(Path file, FileFormat<?> format) throws IOException {
    int[] rows = {0};
    Records.forEach(file, format, row -> rows[0]++);
    if (rows[0] != ROWS) {
      throw new IOException(file + " has " + rows[0] + " rows");
    }
  }

  private static <T> void write(Path file, Table<T> table) throws IOException {
    try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(file))) {
      RecordWriter<T> writer = table.format.begin(out);
      for (T row : table.rows) {
        writer.write(row);
      }
      writer.finish();
    }
  }
}
