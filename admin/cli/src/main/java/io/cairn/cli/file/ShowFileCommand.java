package io.cairn.cli.file;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.cairn.cli.CliException;
import io.cairn.cli.TypedPlace;
import io.cairn.cli.output.OutputOptions;
import io.cairn.cli.terminal.Look;
import io.cairn.cli.terminal.Table;
import io.cairn.formats.FileContent;
import io.cairn.process.ExitCode;
import io.cairn.storage.blob.BlobInfo;
import io.cairn.storage.blob.BlobInput;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.BlobStores;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.Charset;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * Implements {@code cairn file show}, which prints a data file's columns and first rows. It also
 * prints the source code of a Java record class into which a job can read the rows.
 */
@Command(
    name = "show",
    description = {
      "Show a file's columns, its first rows, and the Java record that reads it.",
      "",
      "The file may be CSV, JSON Lines, Avro or Parquet. For a directory, the command shows"
          + " the first file that a job would read."
    },
    footer = {
      "",
      "Examples:",
      "  cairn file show flights.csv",
      "  cairn file show hdfs://nn:8020/data/part-00000.parquet --rows 1"
    },
    mixinStandardHelpOptions = true)
public final class ShowFileCommand implements Callable<Integer> {
  private static final int MOST_ROWS = 1_000;

  /** The name of the directory in which a file sink keeps its committed files. */
  private static final String COMMITTED = "committed";

  @Mixin private OutputOptions output = new OutputOptions();
  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(paramLabel = "FILE", description = "A path, or a URI such as hdfs://HOST:PORT/PATH.")
  private String file = "";

  @Option(
      names = "--rows",
      paramLabel = "N",
      defaultValue = "3",
      description = "The number of rows to show, at most 1000 (default ${DEFAULT-VALUE}).")
  private int rows;

  @Option(
      names = "--encoding",
      paramLabel = "NAME",
      description = "The encoding of a text file that is not UTF-8, such as windows-1252.")
  private @Nullable Charset encoding;

  @Option(
      names = "--hadoop",
      paramLabel = "KEY=VALUE",
      description = "A Hadoop property; may be repeated.")
  private Map<String, String> hadoop = new LinkedHashMap<>();

  @Override
  public Integer call() {
    if (rows < 0 || rows > MOST_ROWS) {
      throw new CliException(
          ExitCode.USAGE, "--rows is " + rows + ", but must be 0 to " + MOST_ROWS);
    }
    URI uri = TypedPlace.uri(file);
    String typed = uri.getPath().substring(uri.getPath().lastIndexOf('/') + 1);
    try (BlobStore store = BlobStores.open(uri.resolve("."), hadoop)) {
      String name = typed.isEmpty() ? first(store) : typed;
      try (BlobInput bytes = store.openForeign(name)) {
        String last = name.substring(name.lastIndexOf('/') + 1);
        output.show(spec, json(name, FileContent.of(bytes, last, rows, encoding)), this::lines);
        return ExitCode.OK;
      }
    } catch (NoSuchFileException | FileNotFoundException e) {
      throw new CliException(ExitCode.FAILED, "there is no file " + file, e);
    } catch (IOException e) {
      String why = e.getMessage() == null ? e.toString() : e.getMessage();
      throw new CliException(
          ExitCode.FAILED, file + ": " + why.lines().findFirst().orElse(e.toString()), e);
    }
  }

  /**
   * Returns the first data file in a directory, and prefers files that are not empty. If the
   * directory holds a file sink's output, only the committed files are considered, because a job
   * would read only those.
   */
  private static String first(BlobStore directory) throws IOException {
    boolean ofSink =
        directory.list("").stream()
            .anyMatch(one -> one.directory() && one.name().equals(COMMITTED));
    return directory.list(ofSink ? COMMITTED : "").stream()
        .filter(
            one -> !one.directory() && !one.name().startsWith("_") && !one.name().startsWith("."))
        .min(
            Comparator.comparing((BlobInfo one) -> one.length() == 0).thenComparing(BlobInfo::name))
        .map(BlobInfo::path)
        .orElseThrow(() -> new IOException("the directory has no data files"));
  }

  private static ObjectNode json(String name, FileContent content) {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("file", name);
    json.put("format", content.format());
    ArrayNode columns = json.putArray("columns");
    for (FileContent.Column column : content.columns()) {
      columns.addObject().put("name", column.name()).put("type", column.type());
    }
    ArrayNode rows = json.putArray("rows");
    for (List<@Nullable String> row : content.rows()) {
      ArrayNode cells = rows.addArray();
      row.forEach(cells::add);
    }
    json.put("source", content.source());
    content.notes().forEach(json.putArray("notes")::add);
    return json;
  }

  /**
   * Renders the rows as a transposed table, with one line for each column of the file. The table is
   * transposed because a file may have more columns than fit side by side on a screen.
   */
  private List<String> lines(JsonNode json, Look look) {
    JsonNode rows = json.path("rows");
    List<String> headings = new ArrayList<>(List.of("COLUMN", "TYPE"));
    for (int i = 1; i <= rows.size(); i++) {
      headings.add("ROW " + i);
    }
    Table table = new Table(headings.toArray(String[]::new));
    for (int i = 0; i < json.path("columns").size(); i++) {
      JsonNode column = json.path("columns").path(i);
      List<String> cells = new ArrayList<>();
      cells.add(column.path("name").asText());
      cells.add(column.path("type").asText());
      for (JsonNode row : rows) {
        cells.add(row.path(i).isNull() ? "" : row.path(i).asText());
      }
      table.row(cells.toArray());
    }
    List<String> lines = new ArrayList<>(table.lines(look));
    lines.add("");
    json.path("source").asText().lines().forEach(lines::add);
    if (!json.path("notes").isEmpty()) {
      lines.add("");
      json.path("notes").forEach(note -> lines.add(note.asText().replaceAll("\\p{Cntrl}", " ")));
    }
    return lines;
  }
}
