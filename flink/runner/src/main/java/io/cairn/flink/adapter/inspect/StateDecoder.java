package io.cairn.flink.adapter.inspect;

import io.cairn.api.bare.TableDecoder;
import io.cairn.flink.adapter.state.StoredFormats;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.flink.core.memory.DataInputDeserializer;
import org.apache.flink.runtime.state.CompositeKeySerializationUtils;
import org.apache.flink.runtime.state.KeyGroupRangeAssignment;
import org.apache.flink.runtime.state.VoidNamespaceSerializer;
import org.apache.flink.util.ExceptionUtils;
import org.apache.flink.util.TemporaryClassLoaderContext;
import org.jspecify.annotations.Nullable;

/**
 * Describes the tables of one chain as states. The keys are those of the chain's first keyed
 * operator, which nearly always is the only one.
 */
@SuppressWarnings("try") // A context class loader is set for its effect.
public final class StateDecoder implements TableDecoder {
  private final ClassLoader loader;

  /** Creates a decoder. The loader has Flink, and the job's classes as far as they are known. */
  public StateDecoder(ClassLoader loader) {
    this.loader = loader;
  }

  @Override
  public Tables open(Map<String, List<byte[]>> metadata, int keyGroups) {
    StoredFormats formats = new StoredFormats(metadata, loader);
    Map<String, Table> decoded = new HashMap<>();
    List<String> problems = new ArrayList<>();
    Set<String> titles = new HashSet<>();
    StoredKeys keys = null;
    for (Map.Entry<String, String> state : new TreeMap<>(formats.states()).entrySet()) {
      String table = state.getKey();
      try (var unused = TemporaryClassLoaderContext.of(loader)) {
        StoredFormats.State format = formats.of(table);
        StoredKeys own =
            new StoredKeys(
                new StoredType(format.keys(), loader), format.maxParallelism(), keyGroups);
        keys = keys == null ? own : keys;
        if (!own.type().serializer().equals(keys.type().serializer())) {
          throw new IOException(
              "its keys are of another type than those of the chain's other states");
        }
        String title = titles.add(state.getValue()) ? state.getValue() : table;
        decoded.put(table, table(title, format, own.type()));
      } catch (IOException | RuntimeException | LinkageError e) {
        problems.add("the state '" + state.getValue() + "' is shown as bytes: " + reason(e));
      }
    }
    List<String> internal = new ArrayList<>(metadata.keySet());
    internal.removeAll(formats.states().keySet());
    return new Tables(Optional.ofNullable(keys), decoded, internal, problems);
  }

  private static String reason(Throwable thrown) {
    return ExceptionUtils.findThrowable(thrown, ClassNotFoundException.class)
        .map(
            missing ->
                "it needs the class " + missing.getMessage() + "; give the job's jar with --jar")
        .orElse(String.valueOf(thrown.getMessage()));
  }

  private Table table(String title, StoredFormats.State format, StoredType keys) {
    StoredType values = new StoredType(format.values(), loader);
    if (format.namespaces() == null) {
      Kind kind = title.contains("/processing_") ? Kind.PROCESSING_TIMERS : Kind.EVENT_TIMERS;
      return new Table(
          title, kind, windows(values.part(1), false), -1, Optional.empty(), Optional.empty());
    }
    StoredType namespaces = new StoredType(format.namespaces(), loader);
    boolean withLengths =
        CompositeKeySerializationUtils.isAmbiguousKeyPossible(
            keys.serializer(), namespaces.serializer());
    Optional<Type> windows = windows(namespaces, withLengths);
    int after = windows.isEmpty() ? 1 : namespaces.serializer().getLength();
    return switch (format.kind()) {
      case "LIST" ->
          new Table(
              title, Kind.LIST, windows, after, Optional.empty(), Optional.of(values.part(0)));
      case "MAP" ->
          new Table(
              title,
              Kind.MAP,
              windows,
              after,
              Optional.of(values.part(0)),
              Optional.of(new Framed(values.part(1), true)));
      default ->
          new Table(title, Kind.VALUE, windows, after, Optional.empty(), Optional.of(values));
    };
  }

  private static Optional<Type> windows(StoredType namespaces, boolean withLengths) {
    if ((Object) namespaces.serializer() instanceof VoidNamespaceSerializer) {
      return Optional.empty();
    }
    return Optional.of(withLengths ? new Framed(namespaces, false) : namespaces);
  }

  /**
   * A value with further bytes around it. A map's value follows a byte that says whether it is
   * null. A window of variable length stands between the key's length and its own.
   */
  private record Framed(StoredType type, boolean isOfMap) implements Type {
    @Override
    public String name() {
      return type.name();
    }

    @Override
    public Class<?> simpleClass() {
      return type.simpleClass();
    }

    @Override
    public @Nullable Object read(byte[] bytes) throws IOException {
      return isOfMap && bytes[0] != 0
          ? null
          : type.read(Arrays.copyOfRange(bytes, 1, end(bytes, 0)));
    }

    @Override
    public int end(byte[] bytes, int offset) throws IOException {
      return type.end(bytes, offset + 1);
    }
  }

  private record StoredKeys(StoredType type, int maxParallelism, int keyGroups) implements Keys {
    @Override
    public byte[] write(Typed key) throws IOException {
      return type.write(key);
    }

    @Override
    public int keyGroup(byte[] key) throws IOException {
      Object read = type.deserialize(new DataInputDeserializer(key));
      return KeyGroupRangeAssignment.assignToKeyGroup(read, maxParallelism)
          * (keyGroups / maxParallelism);
    }
  }
}
