package io.cairn.cli.state;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.cairn.cli.CliException;
import io.cairn.cli.TypedPlace;
import io.cairn.cli.client.Confirmation;
import io.cairn.cli.offline.CheckpointAddress;
import io.cairn.cli.state.file.FileKind;
import io.cairn.cli.state.file.ReadOptions;
import io.cairn.cli.state.file.StateTable;
import io.cairn.cli.terminal.Look;
import io.cairn.cli.terminal.Words;
import io.cairn.cli.wanted.DescribedJob;
import io.cairn.coordinator.state.model.SavepointName;
import io.cairn.process.ExitCode;
import io.cairn.statereader.InspectException;
import io.cairn.statereader.OperatorReader;
import io.cairn.statereader.UnkeyedState;
import io.cairn.storage.blob.BlobInput;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.BlobStores;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.Charset;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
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

/** Implements {@code cairn state import}, which makes a new savepoint with changed state. */
@Command(
    name = "import",
    description = {
      "Make a new savepoint with state from a file, or without some keys.",
      "",
      "The new savepoint is a copy of a checkpoint or savepoint, which is never changed. Where the"
          + " file has entries for a key in a state, they replace that key's entries in that state."
          + " Fields that the file lacks keep their values. The file has the columns that 'cairn"
          + " state export' writes.",
      "",
      "The command shows which keys it adds, changes and removes. At a terminal, it asks before it"
          + " adds keys. It refuses what a spreadsheet seems to have rounded or respelled.",
      "",
      "'cairn job restore' starts the job from the new savepoint."
    },
    footer = {
      "",
      "Examples:",
      "  cairn state import shop/stopped revenue --from repaired.csv",
      "  cairn state import shop/stopped --erase 4711",
      "  cairn state import hdfs://nn:8020/first --new-job job.yaml --from old.parquet"
    },
    mixinStandardHelpOptions = true)
final class ImportCommand implements Callable<Integer> {
  @Mixin private StateOptions options = new StateOptions();
  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(
      index = "0",
      paramLabel = "JOB",
      description = CheckpointAddress.HELP + " With --new-job, a new directory for the savepoint.")
  private String checkpoint = "";

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "OPERATOR",
      description =
          "The operator's id (default: the only one with keyed state; for --erase, all of them).")
  private @Nullable String operator;

  @Option(
      names = "--from",
      paramLabel = "FILE",
      description = "The path or URI of a Parquet, JSON Lines or CSV file.")
  private @Nullable String from;

  @Option(
      names = "--erase",
      paramLabel = "KEY",
      description = "Leave out all state and timers of this key; may be repeated.")
  private List<String> erased = new ArrayList<>();

  @Option(
      names = "--replace",
      description = "Leave out all keyed state of the operator that is not in the file.")
  private boolean replace;

  @Option(
      names = "--state",
      paramLabel = "NAME",
      description = "Change only this state; may be repeated.")
  private List<String> states = new ArrayList<>();

  @Option(
      names = "--new-job",
      paramLabel = "FILE",
      description = "Make the first state of the job that this job file describes.")
  private @Nullable Path jobFile;

  @Option(
      names = "--name",
      paramLabel = "NAME",
      description = "The new savepoint's name (default: imported).")
  private @Nullable String name;

  @Option(
      names = "--encoding",
      paramLabel = "NAME",
      description = "The encoding of a text file without a byte order mark (default: UTF-8).")
  private @Nullable Charset encoding;

  @Option(
      names = "--allow-null",
      description =
          "Accept null in a component of a record. The job cannot read it if the component is of"
              + " a primitive type.")
  private boolean allowNull;

  @Option(names = "--no-new-keys", description = "Refuse a file that has a key without state.")
  private boolean noNewKeys;

  @Option(
      names = "--decimal-mark",
      paramLabel = "MARK",
      description =
          "point or comma: the mark before the fractions in a CSV file. The other one may"
              + " separate thousands.")
  private ReadOptions.@Nullable DecimalMark decimalMark;

  @Option(
      names = "--as-written",
      description = "Accept numbers and keys that look as if a spreadsheet had changed them.")
  private boolean asWritten;

  @Mixin private Confirmation confirmation = new Confirmation();

  /** Whether the changes have been printed before a question. */
  private boolean shown;

  @Override
  public Integer call() throws InterruptedException {
    checkOptions();
    ObjectNode answer;
    try (Workspace workspace = new Workspace(spec)) {
      answer =
          jobFile != null
              ? first(DescribedJob.read(jobFile), workspace)
              : options.open(
                  checkpoint,
                  workspace,
                  base -> write(base, NewSavepoint.beside(base.found(), name), workspace));
    }
    options.output().show(spec, answer, this::lines);
    return ExitCode.OK;
  }

  private void checkOptions() {
    if (from == null && (erased.isEmpty() || replace || jobFile != null)) {
      throw new CliException(
          ExitCode.USAGE,
          replace || jobFile != null
              ? "--replace and --new-job need a file; give --from FILE"
              : "give --from FILE, or --erase KEY");
    }
    if (noNewKeys && jobFile != null) {
      throw new CliException(
          ExitCode.USAGE, "all keys of a new job are new; leave out --no-new-keys");
    }
    if (name != null
        && !(SavepointName.SYNTAX.matcher(name).matches() && name.matches(".*\\D.*"))) {
      throw new CliException(
          ExitCode.USAGE,
          "--name must match %s and must not be a number, but is '%s'"
              .formatted(SavepointName.SYNTAX, name));
    }
  }

  private ObjectNode first(DescribedJob job, Workspace workspace) {
    URI root = TypedPlace.uri(checkpoint);
    try (BlobStore store = BlobStores.openPrivate(root, options.hadoop());
        OpenState empty = EmptyState.of(job, workspace)) {
      NewSavepoint target = NewSavepoint.first(root, store, name, job.code());
      return write(empty, target, workspace).without("original");
    } catch (InspectException e) {
      throw new CliException(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
    } catch (IOException e) {
      throw new CliException(ExitCode.FAILED, e.getMessage() + ", in " + root, e);
    }
  }

  private ObjectNode write(OpenState base, NewSavepoint target, Workspace workspace)
      throws IOException {
    Map<String, StateEdit> edits = new LinkedHashMap<>();
    try {
      plan(base, edits, workspace);
      ArrayNode operators = JsonNodeFactory.instance.arrayNode();
      for (Map.Entry<String, StateEdit> edit : edits.entrySet()) {
        workspace.progress().begin("comparing", OpenState.bytesOf(base.operators(edit.getKey())));
        operators.add(edit.getValue().plan());
      }
      checkNewKeys(operators, workspace);
      ObjectNode answer = JsonNodeFactory.instance.objectNode();
      answer.put("savepoint", target.write(base, edits, workspace));
      answer.set("original", base.describe());
      answer.set("operators", operators);
      unsearched(base).forEach(answer.putArray("notSearched")::add);
      return answer;
    } finally {
      for (StateEdit edit : edits.values()) {
        edit.close();
      }
    }
  }

  /** A new key is often a mistyped one, and the key that was meant then stays unrepaired. */
  private void checkNewKeys(JsonNode operators, Workspace workspace) {
    for (JsonNode one : operators) {
      if (one.path("added").asLong() == 0 || jobFile != null) {
        continue;
      }
      String keys = Words.count(one.path("added").asLong(), "key");
      String id = one.path("operator").asText();
      if (noNewKeys) {
        throw new CliException(
            ExitCode.USAGE,
            "%s would add %s to %s, such as %s, and --no-new-keys forbids that; nothing was done"
                .formatted(from, keys, id, one.at("/keys/0/key")));
      } else if (confirmation.canAsk()) {
        workspace.progress().clear();
        options
            .output()
            .print(spec.commandLine().getErr(), changes(operators, options.output().look()));
        shown = true;
        confirmation.require(spec, "Add " + keys + " to " + id + "?");
      }
    }
  }

  /** Reads what the user wants to change. */
  private void plan(OpenState base, Map<String, StateEdit> edits, Workspace workspace)
      throws IOException {
    for (String key : erased) {
      boolean found = false;
      for (OperatorReader reader : base.operatorsOfKey(operator, key)) {
        found |= editOf(reader, edits, workspace).erase(reader.parseKey(key));
      }
      if (!found) {
        throw new CliException(
            ExitCode.FAILED,
            checkpoint + " has no state for the key " + key + "; nothing was done");
      }
    }
    base.keepCopies(base.operators(null));
    if (from != null) {
      StateEdit edit = editOf(base.keyedOperator(operator), edits, workspace);
      read(from, edit, workspace.progress());
    }
  }

  private StateEdit editOf(OperatorReader reader, Map<String, StateEdit> edits, Workspace workspace)
      throws IOException {
    StateEdit edit = edits.get(reader.operator().id());
    if (edit == null) {
      edit = new StateEdit(reader, new StateTable(reader, states), workspace.directory());
      edits.put(reader.operator().id(), edit);
    }
    return edit;
  }

  private void read(String file, StateEdit edit, Progress progress) {
    ReadOptions wanted = new ReadOptions(encoding, decimalMark, allowNull, asWritten);
    URI uri = TypedPlace.uri(file);
    int slash = uri.getPath().lastIndexOf('/');
    URI directory = TypedPlace.withPath(uri, uri.getPath().substring(0, slash));
    try (BlobStore store = BlobStores.openPrivate(directory, options.hadoop());
        BlobInput bytes = store.openForeign(uri.getPath().substring(slash + 1))) {
      ImportedFile rows = edit.beginFile(file, FileKind.ofContent(bytes, wanted), wanted, replace);
      progress.begin("reading", bytes.length());
      rows.read(bytes, progress::add);
      if (rows.rows().count() == 0) {
        throw new CliException(ExitCode.USAGE, file + " has no rows; nothing was done");
      }
    } catch (NoSuchFileException | FileNotFoundException e) {
      throw new CliException(ExitCode.USAGE, "there is no file " + file, e);
    } catch (IOException | IllegalArgumentException e) {
      throw new CliException(ExitCode.USAGE, file + ": " + e.getMessage(), e);
    }
  }

  /** Returns the places outside keyed state in which data of an erased key may remain. */
  private List<String> unsearched(OpenState base) throws IOException {
    List<String> places = new ArrayList<>();
    for (OperatorReader reader :
        erased.isEmpty() ? List.<OperatorReader>of() : base.operators(null)) {
      String id = reader.operator().id();
      UnkeyedState unkeyed = new UnkeyedState(reader, Map.of(), 1);
      if (unkeyed.operatorState().findValuesAsText("name").contains(UnkeyedState.IN_FLIGHT)) {
        places.add("the records in flight to " + id);
      }
      if (!unkeyed.waitingOutput().path(0).path("records").isEmpty()) {
        places.add("the outbox of " + id);
      }
    }
    return places;
  }

  private static List<String> changes(JsonNode operators, Look look) {
    List<String> lines = new ArrayList<>();
    for (JsonNode one : operators) {
      lines.addAll(DiffCommand.changes(one, look));
      lines.add("");
    }
    return lines;
  }

  private List<String> lines(JsonNode answer, Look look) {
    List<String> lines = shown ? new ArrayList<>() : changes(answer.path("operators"), look);
    lines.add("wrote the savepoint " + answer.path("savepoint").asText());
    if (answer.has("original")) {
      lines.add("");
      lines.add(
          "The original is unchanged: "
              + OpenState.heading(answer.path("original"), look)
              + ". It still holds the old values, and so do the job's other checkpoints,"
              + " savepoints and backups.");
    }
    for (JsonNode place : answer.path("notSearched")) {
      lines.add("The new savepoint also has " + place.asText() + ", where no key was erased.");
    }
    lines.add("");
    lines.add(
        answer.has("original")
            ? "When the job is stopped, start it from the new savepoint:"
            : "Start the job from the new savepoint:");
    lines.add("  cairn job restore " + answer.path("savepoint").asText());
    if (!erased.isEmpty() && answer.has("original")) {
      lines.add("");
      lines.add(
          "To complete the erasure, delete what 'cairn state find %s --key KEY' then lists."
              .formatted(answer.at("/original/job").asText()));
    }
    return lines;
  }
}
