package io.cairn.flink.adapter.state;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.flink.api.common.typeutils.TypeSerializerSnapshot;
import org.apache.flink.runtime.state.metainfo.StateMetaInfoSnapshot.CommonSerializerKeys;
import org.jspecify.annotations.Nullable;

/** Reads the formats of a chain's states from the metadata of its tables, for tools. */
public final class StoredFormats {
  private static final Pattern STATE =
      Pattern.compile("(" + StateCatalog.OPERATOR.pattern() + ")/(.*)", Pattern.DOTALL);

  private final Map<String, List<byte[]>> metadata;
  private final ClassLoader loader;

  /**
   * The format of one state.
   *
   * @param kind Flink's name for the kind of state, such as {@code MAP}
   * @param namespaces null for a queue
   */
  public record State(
      String kind,
      int maxParallelism,
      TypeSerializerSnapshot<?> keys,
      @Nullable TypeSerializerSnapshot<?> namespaces,
      TypeSerializerSnapshot<?> values) {}

  /** Takes the metadata that each table has in all tasks, by the table's name. */
  public StoredFormats(Map<String, List<byte[]>> metadata, ClassLoader loader) {
    this.metadata = metadata;
    this.loader = loader;
  }

  /** Returns the name of each state and queue, by the name of its table. */
  public Map<String, String> states() {
    Map<String, String> states = new HashMap<>();
    for (String table : metadata.keySet()) {
      Matcher name = STATE.matcher(table);
      if (name.matches()) {
        states.put(table, name.group(3));
      }
    }
    return states;
  }

  /** Returns the format of one of the {@link #states}, which must read the rows of all tasks. */
  public State of(String table) throws IOException {
    List<StateFormat> formats = new ArrayList<>();
    for (byte[] bytes : metadata.getOrDefault(table, List.of())) {
      formats.add(StateFormat.decode(bytes));
    }
    StateFormat newest =
        formats.stream()
            .max(Comparator.comparingLong(StateFormat::sinceMillis))
            .orElseThrow(StateFormat::unreadable);
    TypeSerializerSnapshot<Object> values =
        newest.read(CommonSerializerKeys.VALUE_SERIALIZER, loader);
    for (StateFormat other : formats) {
      if (!other.isSameAs(newest) && !readsAsItIs(values, other)) {
        throw new IOException("its serializer has changed, and some tasks have not used it since");
      }
    }
    String operator = STATE.matcher(table).replaceFirst("$1");
    KeyFormat keys =
        KeyFormat.decode(
            metadata.getOrDefault(operator, List.of()).stream()
                .findFirst()
                .orElseThrow(StateFormat::unreadable));
    boolean isQueue = newest.layout() == StateFormat.Layout.QUEUE;
    return new State(
        StateFormat.kindOf(newest.read(loader)),
        keys.maxParallelism(),
        keys.read(loader),
        isQueue ? null : newest.read(CommonSerializerKeys.NAMESPACE_SERIALIZER, loader),
        values);
  }

  private boolean readsAsItIs(TypeSerializerSnapshot<Object> values, StateFormat other)
      throws IOException {
    return values
        .resolveSchemaCompatibility(other.read(CommonSerializerKeys.VALUE_SERIALIZER, loader))
        .isCompatibleAsIs();
  }
}
