package io.cairn.formats;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;

import io.cairn.api.files.ReadFormat;
import io.cairn.formats.csv.CsvLayout;
import io.cairn.formats.mapping.SpellingRules;
import io.cairn.storage.blob.BlobInput;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.reflect.RecordComponent;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.zip.GZIPOutputStream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Random tables are saved as people save them. What is shown of each is what was written, and so is
 * what a job reads with the source code that is shown.
 */
@Tag("slow")
class ShownAsReadTest {
  private static final int TABLES = Integer.getInteger("cairn.tables", 100);
  private static final Charset WINDOWS = Charset.forName("windows-1252");
  private static final List<String> NAMES =
      List.of("id", "Unit Price", "größe", "class", "net, gross", "two\nlines", "[note]", "a;b");
  private static final List<String> TEXTS =
      List.of("Ann", "Müller, Bo", "5\" disk", "a;b|c", "x\ty", "first\nsecond", "007 Bond");

  /** A table: its header, its values as they are shown, and its file. */
  private record Saved(
      List<String> names, List<List<String>> rows, BlobInput file, Charset encoding, String text) {}

  @Test
  void aJobReadsWhatIsShownWithTheCodeThatIsShown(@TempDir Path directory) throws Exception {
    long seed = Long.getLong("cairn.test.seed", 1);
    System.out.println("seed " + seed);
    Random random = new Random(seed);
    List<Saved> tables = new ArrayList<>();
    StringBuilder code =
        new StringBuilder(
            "import io.cairn.formats.*; import java.math.*; import java.nio.charset.*;"
                + " import java.time.*;\npublic class Jobs {\n");
    for (int i = 0; i < TABLES; i++) {
      Saved table = saved(random);
      tables.add(table);
      FileContent shown =
          assertDoesNotThrow(
              () -> FileContent.of(table.file, "t.csv", 1_000, table.encoding), table.text);
      assertEquals(
          table.names, shown.columns().stream().map(FileContent.Column::name).toList(), table.text);
      assertIterableEquals(table.rows, shown.rows(), table.text);
      String[] parts = shown.source().split("\n\n", -1);
      code.append(
          "public static class J%d { public %s public static Object format() { return %s; } }\n"
              .formatted(i, parts[0], parts[1]));
    }
    try (URLClassLoader jobs = compiled(directory, code + "}")) {
      for (int i = 0; i < TABLES; i++) {
        Object format = jobs.loadClass("Jobs$J" + i).getMethod("format").invoke(null);
        Saved table = tables.get(i);
        assertEquals(table.rows, read((ReadFormat<?>) format, table.file), table.text);
      }
    }
  }

  private static URLClassLoader compiled(Path directory, String code) throws Exception {
    Path source = Files.writeString(directory.resolve("Jobs.java"), code);
    List<String> path = new ArrayList<>();
    for (Class<?> type : List.of(Csv.class, ReadFormat.class)) {
      path.add(Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI()) + "");
    }
    String classPath = String.join(System.getProperty("path.separator"), path);
    String[] words = {"-proc:none", "-encoding", "UTF-8", "-cp", classPath, source.toString()};
    assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, words));
    return new URLClassLoader(new URL[] {directory.toUri().toURL()}, Csv.class.getClassLoader());
  }

  private static List<List<String>> read(ReadFormat<?> format, BlobInput file) throws Exception {
    List<List<String>> rows = new ArrayList<>();
    for (Object record : MemoryFiles.read(format, file)) {
      List<String> row = new ArrayList<>();
      for (RecordComponent component : record.getClass().getRecordComponents()) {
        row.add(SpellingRules.STANDARD.text(component.getAccessor().invoke(record)));
      }
      rows.add(row);
    }
    return rows;
  }

  private static Saved saved(Random random) throws IOException {
    char separator = CsvLayout.SEPARATORS.get(random.nextInt(CsvLayout.SEPARATORS.size()));
    boolean german = random.nextBoolean();
    boolean titled = random.nextInt(5) > 0;
    int width = 2 + random.nextInt(4);
    int firstName = random.nextInt(NAMES.size());
    List<String> names = new ArrayList<>();
    List<Integer> kinds = new ArrayList<>();
    for (int i = 0; i < width; i++) {
      names.add(titled ? NAMES.get((firstName + i) % NAMES.size()) : "column" + (i + 1));
      kinds.add(i == 0 ? 0 : random.nextInt(4));
    }
    List<List<String>> lines = new ArrayList<>(titled ? above(random, width) : List.of());
    if (titled) {
      lines.add(names);
    }
    List<List<String>> rows = new ArrayList<>();
    for (int count = 3 + random.nextInt(20); count > 0; count--) {
      List<String> row = kinds.stream().map(kind -> value(kind, random)).toList();
      rows.add(row);
      lines.add(german ? row.stream().map(ShownAsReadTest::german).toList() : row);
      if (random.nextInt(15) == 0) {
        lines.add(List.of());
      }
    }
    boolean quotesAll = random.nextInt(3) == 0;
    String end = titled && random.nextInt(3) == 0 ? String.valueOf(separator) : "";
    String lineEnd = random.nextBoolean() ? "\n" : "\r\n";
    String text =
        lines.stream()
            .map(line -> joined(line, separator, quotesAll) + (line.size() < width ? "" : end))
            .collect(Collectors.joining(lineEnd, "", random.nextBoolean() ? lineEnd : ""));
    Charset charset =
        List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, WINDOWS).get(random.nextInt(3));
    boolean marked = !charset.equals(WINDOWS) && random.nextBoolean();
    byte[] bytes = ((marked ? "\uFEFF" : "") + text).getBytes(charset);
    Charset given = marked || charset.equals(StandardCharsets.UTF_8) ? null : charset;
    return new Saved(
        names, rows, MemoryFiles.of(random.nextInt(5) == 0 ? gzip(bytes) : bytes), given, text);
  }

  /** What people write above a table; spreadsheets fill it up with separators. */
  private static List<List<String>> above(Random random, int width) {
    List<List<String>> lines =
        switch (random.nextInt(5)) {
          case 0 -> List.of(List.of("Sales report"));
          case 1 -> List.of(List.of("Sales report"), List.of());
          case 2 -> List.of(List.of("Author", "Ann"), List.of("Made", "2026-12-01"), List.of());
          default -> List.of();
        };
    boolean filled = random.nextBoolean();
    List<List<String>> saved = new ArrayList<>();
    for (List<String> line : lines) {
      List<String> cells = new ArrayList<>(line);
      while (filled && cells.size() < width) {
        cells.add("");
      }
      saved.add(cells);
    }
    return saved;
  }

  private static String value(int kind, Random random) {
    return switch (kind) {
      case 0 -> Integer.toString(random.nextInt(1_000) - 100);
      case 1 -> random.nextInt(5_000) + "." + (10 + random.nextInt(90));
      case 2 -> "2026-1" + random.nextInt(3) + "-" + (10 + random.nextInt(19));
      default -> TEXTS.get(random.nextInt(TEXTS.size()));
    };
  }

  private static String german(String value) {
    return value
        .replaceAll("^(\\d+)\\.(\\d+)$", "$1,$2")
        .replaceAll("^(\\d{4})-(\\d\\d)-(\\d\\d)$", "$3.$2.$1");
  }

  private static String joined(List<String> cells, char separator, boolean quotesAll) {
    return cells.stream()
        .map(
            cell ->
                quotesAll || cell.chars().anyMatch(c -> c == separator || c == '"' || c == '\n')
                    ? '"' + cell.replace("\"", "\"\"") + '"'
                    : cell)
        .collect(Collectors.joining(String.valueOf(separator)));
  }

  private static byte[] gzip(byte[] bytes) throws IOException {
    ByteArrayOutputStream compressed = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(compressed)) {
      out.write(bytes);
    }
    return compressed.toByteArray();
  }
}
