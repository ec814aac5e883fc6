package io.cairn.cli.state;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.cairn.api.files.RecordWriter;
import io.cairn.cli.CliException;
import io.cairn.cli.TypedPlace;
import io.cairn.cli.offline.CheckpointAddress;
import io.cairn.cli.state.file.FileKind;
import io.cairn.cli.state.file.StateTable;
import io.cairn.cli.terminal.Look;
import io.cairn.cli.terminal.Words;
import io.cairn.process.ExitCode;
import io.cairn.statereader.KeyRows;
import io.cairn.statereader.OperatorReader;
import io.cairn.statereader.StateLayout;
import io.cairn.storage.snapshot.Bytes;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Implements {@code cairn state export}, which writes an operator's keyed state to a file. */
@Command(
    name = "export",
    description = {
      "Write the keyed state of an operator to a Parquet, JSON Lines or CSV file.",
      "",
      "The file has a row for each value, list element, map entry and timer. DuckDB and other"
          + " tools can query it, and 'cairn state import' reads it."
    },
    footer = {
      "",
      "Examples:",
      "  cairn state export shop revenue --to revenue.parquet",
      "  cairn state export shop/nightly revenue --key 4711 --to customer.jsonl"
    },
    mixinStandardHelpOptions = true)
final class ExportCommand implements Callable<Integer> {
  private static final int BUFFER_BYTES = 256 << 10;

  @Mixin private StateOptions options = new StateOptions();
  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(index = "0", paramLabel = "JOB", description = CheckpointAddress.HELP)
  private String checkpoint = "";

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "OPERATOR",
      description = "The operator's id (default: the only one with keyed state).")
  private @Nullable String operator;

  @Option(
      names = "--to",
      required = true,
      paramLabel = "FILE",
      description = "A local file whose name ends with .parquet, .jsonl or .csv.")
  private String to = "";

  @Option(
      names = KeyOption.DECLARED,
      paramLabel = "KEY",
      description = "Only this key; may be repeated.")
  private List<String> keys = new ArrayList<>();

  @Option(names = "--state", paramLabel = "NAME", description = "Only this state; may be repeated.")
  private List<String> states = new ArrayList<>();

  @Option(names = "--overwrite", description = "Replace the file if it exists.")
  private boolean overwrite;

  @Override
  public Integer call() throws InterruptedException {
    FileKind kind = FileKind.ofName(to);
    Path target = target();
    ObjectNode answer;
    try (Workspace workspace = new Workspace(spec)) {
      Path unfinished = unfinished(target);
      workspace.deleteAtEnd(unfinished);
      answer = options.read(checkpoint, workspace, s -> write(s, workspace, kind, unfinished));
      Files.move(unfinished, target, StandardCopyOption.ATOMIC_MOVE);
      answer.put("file", target.toString()).put("bytes", Files.size(target));
    } catch (IOException e) {
      throw cannotWrite(e);
    }
    options.output().show(spec, answer, this::lines);
    return ExitCode.OK;
  }

  private Path target() {
    URI uri = TypedPlace.uri(to);
    if (!"file".equals(uri.getScheme())) {
      throw new CliException(ExitCode.USAGE, "--to must be a local file, but is " + to);
    }
    Path target = Path.of(uri.getPath());
    if (Files.isDirectory(target) || (!overwrite && Files.exists(target))) {
      throw new CliException(
          ExitCode.USAGE,
          to + " exists; choose another name, or add --overwrite to replace a file");
    }
    return target;
  }

  /** Creates the file that gets its name once it is complete. Only its owner can read it. */
  private Path unfinished(Path target) throws IOException {
    Path directory = Objects.requireNonNull(target.getParent());
    if (!Files.isDirectory(directory)) {
      throw new CliException(ExitCode.USAGE, "there is no directory " + directory + " for " + to);
    }
    return Files.createTempFile(directory, ".cairn-export-", ".tmp");
  }

  private ObjectNode write(OpenState state, Workspace workspace, FileKind kind, Path file)
      throws IOException {
    OperatorReader reader = state.keyedOperator(operator);
    StateTable table = new StateTable(reader, states);
    Set<Bytes> wanted = new LinkedHashSet<>();
    for (String key : keys) {
      wanted.add(Bytes.copyOf(reader.parseKey(key)));
    }
    if (wanted.isEmpty()) {
      state.keepCopies(List.of(reader));
      workspace.progress().begin("exporting", reader.operator().stateBytes());
    }
    long rows = 0;
    try (OutputStream bytes = new BufferedOutputStream(new Target(file), BUFFER_BYTES)) {
      RecordWriter<ObjectNode> out = kind.writer(table.shape(), bytes);
      for (StateLayout layout : table.states()) {
        if (wanted.isEmpty()) {
          rows += table.export(layout, reader.rows(layout.name()), kind, out);
        }
        for (Bytes key : wanted) {
          rows += table.export(layout, new KeyRows(reader, layout, key.toByteArray()), kind, out);
        }
      }
      out.finish();
    }
    ObjectNode answer = state.describe().put("operator", reader.operator().id()).put("rows", rows);
    table.shape().fields().keySet().forEach(answer.putArray("columns")::add);
    return answer;
  }

  /** Writes the file, and keeps its failures from being taken for failures of the blob store. */
  private final class Target extends OutputStream {
    private final OutputStream out;

    Target(Path file) throws IOException {
      out = Files.newOutputStream(file);
    }

    @Override
    public void write(int value) {
      write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
      try {
        out.write(bytes, offset, length);
      } catch (IOException e) {
        throw cannotWrite(e);
      }
    }

    @Override
    public void close() throws IOException {
      out.close();
    }
  }

  private CliException cannotWrite(IOException cause) {
    String why = cause instanceof AccessDeniedException ? "permission denied" : cause.getMessage();
    return new CliException(ExitCode.FAILED, "cannot write " + to + ": " + why, cause);
  }

  private List<String> lines(JsonNode answer, Look look) {
    return List.of(
        OpenState.heading(answer, look),
        "wrote %s of %s to %s (%s)"
            .formatted(
                Words.count(answer.path("rows").asLong(), "row"),
                answer.path("operator").asText(),
                to,
                Words.bytes(answer.path("bytes").asLong())));
  }
}
