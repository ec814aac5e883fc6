package io.cairn.cli.state;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.cairn.agent.upgrade.DeclaredState;
import io.cairn.api.bare.TableDecoder;
import io.cairn.cli.offline.CheckpointAddress;
import io.cairn.cli.terminal.Look;
import io.cairn.coordinator.codec.StoredMetadata;
import io.cairn.coordinator.state.graph.OperatorNode;
import io.cairn.statereader.InspectException;
import io.cairn.statereader.OperatorReader;
import io.cairn.statereader.StoredOperator;
import io.cairn.statereader.values.JsonText;
import io.cairn.storage.snapshot.SnapshotReader;
import java.io.Closeable;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The state of one checkpoint, open for reading. Only one thread may use an instance. */
final class OpenState implements Closeable {
  private final CheckpointAddress.Opened found;
  private final Workspace workspace;
  private final @Nullable DeclaredState code;
  private final Map<String, OperatorReader> readers = new HashMap<>();
  private final Map<String, DeclaredState.OfOperator> declarations = new HashMap<>();

  private @Nullable TableDecoder decoder;

  /** Takes over the job's code, which is null if the user has not given it. */
  OpenState(CheckpointAddress.Opened found, Workspace workspace, @Nullable DeclaredState code) {
    this.found = found;
    this.workspace = workspace;
    this.code = code;
  }

  /** Decodes the tables of the operators that are opened from now on. */
  void decodeWith(TableDecoder ofFlink) {
    decoder = ofFlink;
  }

  CheckpointAddress.Opened found() {
    return found;
  }

  StoredMetadata metadata() {
    return found.checkpoint().metadata();
  }

  /** Returns the ids of the operators, in the order of the job's graph. */
  List<String> operatorIds() {
    return metadata().spec().graph().operators().stream().map(OperatorNode::id).toList();
  }

  /** Returns the named operator, or all operators if the name is null. */
  List<OperatorReader> operators(@Nullable String typed) throws IOException {
    List<OperatorReader> chosen = new ArrayList<>();
    for (String id : typed == null ? operatorIds() : List.of(typed)) {
      chosen.add(operator(id));
    }
    return chosen;
  }

  /** Returns the named operator, or the only one with keyed state if the name is null. */
  OperatorReader keyedOperator(@Nullable String typed) throws IOException {
    List<OperatorReader> keyed = new ArrayList<>();
    for (OperatorReader reader : operators(typed)) {
      if (!reader.keyedStates().isEmpty()) {
        keyed.add(reader);
      }
    }
    if (keyed.isEmpty()) {
      throw new InspectException(
          (typed == null ? "the job" : "the operator " + typed)
              + " has no keyed state; 'cairn state get' shows what it has");
    }
    if (keyed.size() > 1) {
      throw new InspectException(
          "name one of the operators with keyed state: "
              + String.join(", ", keyed.stream().map(one -> one.operator().id()).toList()));
    }
    return keyed.get(0);
  }

  /**
   * Returns the operators for which the text is a key. If no operator is named, those with keys of
   * other types are left out.
   */
  List<OperatorReader> operatorsOfKey(@Nullable String typed, String key) throws IOException {
    List<OperatorReader> fitting = new ArrayList<>();
    InspectException refusal = new InspectException("the job has no keyed state");
    for (OperatorReader reader : operators(typed)) {
      try {
        var unused = reader.parseKey(key);
        fitting.add(reader);
      } catch (InspectException e) {
        refusal = typed != null || !reader.keyedStates().isEmpty() ? e : refusal;
      }
    }
    if (fitting.isEmpty()) {
      throw refusal;
    }
    return fitting;
  }

  OperatorReader operator(String typed) throws IOException {
    String id = JsonText.meant(typed, operatorIds());
    if (id == null) { // The id of a chain of Flink ends with a hash, which nobody wants to type.
      List<String> begun =
          operatorIds().stream()
              .filter(one -> one.replaceFirst("-[0-9a-f]{8}$", "").equals(typed))
              .toList();
      id = begun.size() == 1 ? begun.get(0) : null;
    }
    if (id == null) {
      throw new InspectException(
          "the job has no operator '%s'; it has %s"
              .formatted(typed, String.join(", ", operatorIds())));
    }
    OperatorReader reader = readers.get(id);
    if (reader == null) {
      StoredOperator stored = found.checkpoint().operators().get(operatorIds().indexOf(id));
      reader =
          new OperatorReader(found.store(), stored, workspace.copies(), declared(id).serializers());
      reader.files().onProgress(workspace.progress()::add);
      if (decoder != null) {
        reader
            .decodeWith(decoder)
            .forEach(problem -> workspace.warn("in " + stored.id() + ", " + problem));
      }
      readers.put(id, reader);
    }
    return reader;
  }

  /** Returns what the job's code declares in an operator, which is nothing without the code. */
  DeclaredState.OfOperator declared(String id) throws IOException {
    DeclaredState.OfOperator declared = declarations.get(id);
    if (declared == null) {
      declared = code == null ? DeclaredState.OfOperator.UNKNOWN : code.of(id, workspace.newPath());
      declared
          .problem()
          .map(why -> id + " cannot be opened here, so some values may be shown as bytes: " + why)
          .ifPresent(workspace::warn);
      declarations.put(id, declared);
    }
    return declared;
  }

  /**
   * Prepares a scan of these operators. A running job deletes a checkpoint sooner than a large one
   * can be decoded, so its files are first copied to the local disk. A savepoint stays, and is read
   * where it is.
   */
  void keepCopies(List<OperatorReader> operators) throws IOException {
    if (metadata().kind().isSavepoint()) {
      return;
    }
    workspace.progress().begin("copying", bytesOf(operators));
    SortedMap<Integer, List<SnapshotReader.StoredFile>> levels = new TreeMap<>();
    for (OperatorReader reader : operators) {
      for (int instance = 0; instance < reader.operator().tasks().size(); instance++) {
        for (var level : reader.task(instance).rows().filesByLevel().entrySet()) {
          levels.computeIfAbsent(level.getKey(), any -> new ArrayList<>()).addAll(level.getValue());
        }
      }
    }
    for (List<SnapshotReader.StoredFile> level : levels.values()) {
      for (SnapshotReader.StoredFile file : level) {
        file.keepCopy();
      }
    }
  }

  static long bytesOf(List<OperatorReader> operators) {
    return operators.stream().mapToLong(reader -> reader.operator().stateBytes()).sum();
  }

  /** Returns the fields with which each answer says which checkpoint was read. */
  ObjectNode describe() {
    ObjectNode json = JsonNodeFactory.instance.objectNode().put("job", metadata().spec().name());
    json.put("checkpoint", metadata().checkpoint().value())
        .put("savepoint", metadata().savepoint());
    json.put("requestedAt", metadata().requestedWallMillis());
    return json.put("directory", uriOf(found.root(), found.checkpoint().directory()));
  }

  static String uriOf(URI root, String path) {
    String text = root.toString().replaceFirst("^file:/(?!/)", "file:///");
    return text + (text.endsWith("/") ? "" : "/") + path;
  }

  /** Returns the line that names the checkpoint of a result of {@link #describe}. */
  static String heading(JsonNode json, Look look) {
    String savepoint = json.path("savepoint").asText();
    return "%s of %s, requested %s"
        .formatted(
            savepoint.isEmpty()
                ? "checkpoint " + json.path("checkpoint").asLong()
                : "savepoint " + savepoint,
            json.path("job").asText(),
            look.since(json.path("requestedAt").asLong()));
  }

  @Override
  public void close() throws IOException {
    for (OperatorReader reader : readers.values()) {
      reader.close();
    }
    if (code != null) {
      code.close();
    }
  }
}
