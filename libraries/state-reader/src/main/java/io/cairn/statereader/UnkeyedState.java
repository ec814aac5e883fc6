package io.cairn.statereader;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.cairn.api.Serializer;
import io.cairn.encoding.bytes.ByteReader;
import io.cairn.encoding.bytes.DeclaredBytes;
import io.cairn.encoding.migration.SchemaHistory;
import io.cairn.encoding.migration.StoredValues;
import io.cairn.statereader.rows.RowCursor;
import io.cairn.statereader.values.JsonText;
import io.cairn.statereader.values.ValueCodec;
import io.cairn.storage.entries.ListSchemas;
import io.cairn.storage.entries.OperatorStateNames;
import io.cairn.storage.state.operator.OperatorStateStore;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Shows the state of an operator that belongs to no key: the positions of a source, lists of
 * operator state, watermarks, and the output that waits in an outbox.
 *
 * <p>Only lists have recorded schemas, and only since release 0.5.0. The formats of Cairn's own
 * entries are known here, as docs/internals/formats.md describes them. An older list of the job's
 * own is decoded only if its serializer is given.
 */
public final class UnkeyedState {
  /** The name under which the in-flight records of an unaligned checkpoint are shown. */
  public static final String IN_FLIGHT = "in-flight records";

  /** A longer element is shown only as its size. */
  private static final int MAX_ELEMENT_BYTES = 64 << 10;

  private static final byte[] NO_ROW = {};
  private static final int FILE_SPLIT_BYTES = 1 + 5 * Long.BYTES;

  /** The schemas of the lists that Cairn's connectors declare. */
  private static final Map<String, String> CONNECTOR_LISTS =
      Map.of(
          "kafka-offsets",
          "record PartitionOffset{topic:string,partition:int,offset:long,end:long}",
          "kafka-topic-ids",
          "record PartitionIdentity{topic:string,partition:int,offset:long,topicId:string,"
              + "leaderEpoch:int}",
          "jdbc-writings",
          "record Writing{table:string,names:list(string),keys:list(string),sql:string}",
          "tailed-files",
          "record TailedFile{log:string,name:string,start:long,startBytes:int,read:long,end:long,"
              + "packed:long}",
          "watched-files",
          "record SeenFile{id:long,length:long}",
          "tailed-logs",
          "string",
          "file-sink-versions",
          "string",
          "file-sink-directories",
          "string",
          "outbox",
          "pair(string,long)");

  private final OperatorReader reader;
  private final Map<String, Serializer<?>> lists;
  private final int limit;

  /**
   * Creates a view of one operator.
   *
   * @param lists the serializers of the lists that the job's code declares, by their names
   * @param limit the most elements that are shown of each entry, and of each outbox
   */
  public UnkeyedState(OperatorReader reader, Map<String, Serializer<?>> lists, int limit) {
    this.reader = reader;
    this.lists = lists;
    this.limit = limit;
  }

  /** Returns each task's entries of operator state, except empty ones and key fingerprints. */
  public ArrayNode operatorState() throws IOException {
    ArrayNode found = JsonNodeFactory.instance.arrayNode();
    for (int instance = 0; instance < reader.operator().tasks().size(); instance++) {
      for (var entry : reader.task(instance).rows().operatorState().entrySet()) {
        String name = entry.getKey();
        List<byte[]> elements = entry.getValue().elements();
        boolean isShown =
            !name.equals(OperatorStateNames.KEYS)
                && !name.startsWith(OperatorStateStore.SCHEMA_PREFIX);
        if (!elements.isEmpty() && isShown) {
          SchemaHistory history = history(reader.task(instance), name);
          ObjectNode shown = found.addObject().put("task", reader.operator().taskName(instance));
          shown.put("name", title(name)).put("elements", elements.size());
          shown.put("bytes", elements.stream().mapToLong(element -> element.length).sum());
          ArrayNode values = shown.putArray("values");
          elements.stream()
              .limit(limit)
              .forEach(element -> values.add(show(name, history, element)));
        }
      }
    }
    return found;
  }

  private static String title(String name) {
    return switch (name) {
      case OperatorStateNames.SPLIT_WATERMARKS, OperatorStateNames.TIME -> "watermarks";
      case OperatorStateNames.PARAMETERS, OperatorStateNames.PARAMETER_HINTS -> "parameters";
      case OperatorStateNames.IN_FLIGHT -> IN_FLIGHT;
      case OperatorStateNames.PREPARED -> "prepared transactions";
      default -> name.replaceFirst("^" + OperatorStateNames.LIST, "");
    };
  }

  private JsonNode show(String name, @Nullable SchemaHistory history, byte[] element) {
    if (element.length > MAX_ELEMENT_BYTES) {
      return TextNode.valueOf("(" + element.length + " bytes)");
    }
    try {
      ByteBuffer in = ByteBuffer.wrap(element);
      return switch (name) {
        case OperatorStateNames.PARAMETERS, OperatorStateNames.PARAMETER_HINTS ->
            StoredParameters.show(element);
        case OperatorStateNames.SPLITS -> split(element);
        case OperatorStateNames.TIME -> keyGroupWatermark(in);
        case OperatorStateNames.SPLIT_WATERMARKS -> splitWatermark(in);
        case OperatorStateNames.PREPARED -> transactions(in);
        default ->
            name.startsWith(OperatorStateNames.LIST)
                ? listElement(title(name), history, element)
                : JsonText.hex(element);
      };
    } catch (BufferUnderflowException | IllegalArgumentException otherFormat) {
      return JsonText.hex(element);
    }
  }

  /** Returns the recorded schema of a list, or null if an earlier release has written the list. */
  private static @Nullable SchemaHistory history(OperatorReader.Task task, String list)
      throws IOException {
    var entry = task.rows().operatorState().get(ListSchemas.entryOf(list));
    return entry == null || entry.elements().size() != 1
        ? null
        : SchemaHistory.read(entry.elements().get(0));
  }

  /** Decodes an element. That of a broadcast list holds all values, each with its length. */
  private JsonNode recorded(SchemaHistory history, byte[] element) {
    String schema = history.schema();
    ValueCodec codec =
        ValueCodec.of(schema.substring("list<".length(), schema.length() - 1), reader.custom());
    StoredValues values = reader.versions().valuesOf(history);
    try {
      ArrayNode all = JsonNodeFactory.instance.arrayNode();
      for (ByteReader in = new ByteReader(element, 0, element.length); in.remaining() > 0; ) {
        byte[] one = values.plain(NO_ROW, DeclaredBytes.read(in, in.readInt()));
        all.add(codec.decode(one).orElseThrow(IOException::new));
      }
      if (!codec.hasOpaqueParts() && !all.isEmpty()) {
        return all;
      }
    } catch (IOException notBroadcast) {
      // The element is a single value.
    }
    try {
      return codec.show(values.plain(NO_ROW, element));
    } catch (IOException ofOtherSchema) {
      return JsonText.hex(element);
    }
  }

  private JsonNode listElement(String list, @Nullable SchemaHistory history, byte[] element) {
    if (history != null) {
      return recorded(history, element);
    }
    Serializer<?> declared = lists.get(list);
    String schema = declared == null ? CONNECTOR_LISTS.getOrDefault(list, "?") : declared.schema();
    return ValueCodec.of(schema, reader.custom()).show(element);
  }

  /** Recognizes the splits of a generator and of a file source by their lengths and values. */
  private static JsonNode split(byte[] bytes) {
    ByteBuffer in = ByteBuffer.wrap(bytes);
    ObjectNode split = JsonNodeFactory.instance.objectNode();
    if (in.remaining() == 2 * Long.BYTES && in.getLong(0) >= 0 && in.getLong(Long.BYTES) > 0) {
      return split.put("next", in.getLong()).put("step", in.getLong());
    }
    int version = in.get();
    if (version < 2 || version > 5 || in.capacity() < FILE_SPLIT_BYTES) {
      return JsonText.hex(bytes);
    }
    split.put("pass", in.getLong()).put("offset", in.getLong());
    split.put("from", in.getLong()).put("to", in.getLong()).put("fileLength", in.getLong());
    in.position(in.position() + (version > 2 ? Long.BYTES : 0) + (version > 4 ? Long.BYTES : 0));
    return in.hasRemaining() ? split.put("file", rest(in)) : split;
  }

  private static JsonNode keyGroupWatermark(ByteBuffer in) {
    ObjectNode shown = JsonNodeFactory.instance.objectNode();
    shown.put("keyGroups", in.position(1).getShort() + "-" + in.getShort());
    return shown.put("watermark", watermark(in.getLong()));
  }

  private static JsonNode splitWatermark(ByteBuffer in) {
    String watermark = watermark(in.position(1).getLong());
    String split = rest(in.position(in.position() + Short.BYTES));
    return JsonNodeFactory.instance.objectNode().put("split", split).put("watermark", watermark);
  }

  private static String watermark(long millis) {
    if (millis == Long.MIN_VALUE || millis == Long.MAX_VALUE) {
      return millis < 0 ? "none" : "end of input";
    }
    return Instant.ofEpochMilli(millis).toString();
  }

  private static JsonNode transactions(ByteBuffer in) {
    ObjectNode shown = JsonNodeFactory.instance.objectNode().put("instance", in.getInt());
    ArrayNode checkpoints = shown.putArray("ofCheckpoints");
    for (int left = in.position(in.position() + 1).getInt(); left > 0; left--) {
      checkpoints.add(in.getLong());
      int length = in.getInt();
      in.position(in.position() + length);
    }
    return shown;
  }

  private static String rest(ByteBuffer in) {
    return StandardCharsets.UTF_8.decode(in).toString();
  }

  /**
   * Returns the first records of each state that consists of blocks, which is how an outbox keeps
   * the output that its store has not confirmed.
   */
  public ArrayNode waitingOutput() throws IOException {
    ArrayNode found = JsonNodeFactory.instance.arrayNode();
    for (StateLayout state : reader.states()) {
      if (state.kind() == StateLayout.Kind.BLOCKS && state.name().equals("outbox")) {
        ArrayNode records = JsonNodeFactory.instance.arrayNode();
        boolean wanted = true;
        for (RowCursor rows = reader.rows(state.name()); wanted && rows.next(); ) {
          wanted =
              state.entries(
                  rows.key(),
                  rows.value(),
                  entry -> records.size() < limit && !records.add(state.show(entry)).isEmpty());
        }
        ObjectNode outbox = found.addObject().put("name", state.name());
        outbox.put("truncated", !wanted).set("records", records);
      }
    }
    return found;
  }
}
