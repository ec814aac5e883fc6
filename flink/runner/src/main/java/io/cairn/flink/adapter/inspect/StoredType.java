package io.cairn.flink.adapter.inspect;

import io.cairn.api.bare.TableDecoder;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.flink.api.common.typeutils.CompositeTypeSerializerSnapshot;
import org.apache.flink.api.common.typeutils.TypeSerializer;
import org.apache.flink.api.common.typeutils.TypeSerializerSnapshot;
import org.apache.flink.api.common.typeutils.base.TypeSerializerSingleton;
import org.apache.flink.api.java.tuple.Tuple;
import org.apache.flink.api.java.typeutils.runtime.PojoSerializer;
import org.apache.flink.api.java.typeutils.runtime.TupleSerializer;
import org.apache.flink.core.memory.DataInputDeserializer;
import org.apache.flink.core.memory.DataOutputSerializer;
import org.apache.flink.runtime.state.ttl.TtlValue;
import org.apache.flink.streaming.api.windowing.windows.TimeWindow;
import org.apache.flink.types.Row;
import org.apache.flink.util.TemporaryClassLoaderContext;
import org.jspecify.annotations.Nullable;

/** Reads values with a stored serializer, and converts Flink's containers to lists and maps. */
@SuppressWarnings("try") // A context class loader is set for its effect.
final class StoredType implements TableDecoder.Type {
  private final TypeSerializer<Object> serializer;
  private final ClassLoader loader;
  private final @Nullable SqlRows rows;
  private final List<StoredType> parts = new ArrayList<>();

  @SuppressWarnings("unchecked") // Values are only read and written again.
  StoredType(TypeSerializerSnapshot<?> snapshot, ClassLoader loader) {
    this.serializer = (TypeSerializer<Object>) snapshot.restoreSerializer();
    this.loader = loader;
    boolean isRow = serializer.getClass().getName().equals(SqlRows.SERIALIZER);
    this.rows = isRow ? new SqlRows(serializer) : null;
    if (snapshot instanceof CompositeTypeSerializerSnapshot<?, ?> composite) {
      for (TypeSerializerSnapshot<?> part : composite.getNestedSerializerSnapshots()) {
        parts.add(new StoredType(part, loader));
      }
    }
  }

  TypeSerializer<Object> serializer() {
    return serializer;
  }

  /** Returns one of the types of which a container consists. */
  StoredType part(int index) {
    return parts.get(index);
  }

  @Override
  public String name() {
    if (rows != null) {
      return rows.name();
    }
    if ((Object) serializer instanceof PojoSerializer<?> pojo) {
      Object instance = pojo.createInstance();
      return instance == null ? "POJO" : instance.getClass().getSimpleName();
    }
    String own = serializer.getClass().getName().replaceAll(".*\\.|\\$?Serializer$", "");
    return parts.isEmpty()
        ? own
        : parts.stream().map(StoredType::name).collect(Collectors.joining(", ", own + "<", ">"));
  }

  @Override
  public Class<?> simpleClass() {
    Object instance =
        serializer instanceof TypeSerializerSingleton ? serializer.createInstance() : null;
    return instance == null ? Object.class : instance.getClass();
  }

  @Override
  public @Nullable Object read(byte[] bytes) throws IOException {
    DataInputDeserializer in = new DataInputDeserializer(bytes);
    Object value = deserialize(in);
    if (in.available() > 0) {
      throw new IOException(in.available() + " bytes are left after the value");
    }
    return plain(value);
  }

  @Override
  public int end(byte[] bytes, int offset) throws IOException {
    DataInputDeserializer in = new DataInputDeserializer(bytes, offset, bytes.length - offset);
    var unused = deserialize(in);
    return in.getPosition();
  }

  /** Kryo finds classes through the thread's context class loader. */
  Object deserialize(DataInputDeserializer in) throws IOException {
    try (var unused = TemporaryClassLoaderContext.of(loader)) {
      return serializer.deserialize(in);
    }
  }

  private @Nullable Object plain(@Nullable Object value) {
    if (value == null) {
      return null;
    } else if (rows != null) {
      return rows.fields(value);
    } else if (value instanceof TimeWindow window) {
      return pair(
          "start",
          Instant.ofEpochMilli(window.getStart()),
          "end",
          Instant.ofEpochMilli(window.getEnd()));
    } else if (value instanceof TtlValue<?> expiring && parts.size() == 2) {
      Instant written = Instant.ofEpochMilli(expiring.getLastAccessTimestamp());
      return pair("written", written, "value", part(1).plain(expiring.getUserValue()));
    } else if (value instanceof Map<?, ?> map && parts.size() == 2) {
      Map<String, @Nullable Object> entries = new LinkedHashMap<>();
      map.forEach(
          (key, one) -> entries.put(String.valueOf(part(0).plain(key)), part(1).plain(one)));
      return entries;
    }
    return plainSequence(value);
  }

  private @Nullable Object plainSequence(Object value) {
    List<@Nullable Object> fields = new ArrayList<>();
    if (value instanceof Tuple tuple && parts.size() == tuple.getArity()) {
      parts.forEach(part -> fields.add(part.plain(tuple.getField(fields.size()))));
    } else if (value instanceof Row row && parts.size() == row.getArity()) {
      parts.forEach(part -> fields.add(part.plain(row.getField(fields.size()))));
    } else if (parts.size() != 1) {
      return value;
    } else if (value instanceof List<?> list && serializer.createInstance() instanceof List) {
      list.forEach(element -> fields.add(part(0).plain(element)));
    } else {
      return part(0).rows == null || value instanceof Object[] ? value : part(0).plain(value);
    }
    return fields;
  }

  private static Object pair(String name, Object first, String otherName, @Nullable Object second) {
    Map<String, @Nullable Object> pair = new LinkedHashMap<>();
    pair.put(name, first);
    pair.put(otherName, second);
    return pair;
  }

  /** Returns the bytes of a value that a person has typed. */
  byte[] write(TableDecoder.Typed typed) throws IOException {
    DataOutputSerializer out = new DataOutputSerializer(Long.BYTES);
    try (var unused = TemporaryClassLoaderContext.of(loader)) {
      serializer.serialize(parse(typed), out);
    }
    return out.getCopyOfBuffer();
  }

  private @Nullable Object parse(TableDecoder.Typed typed) throws IOException {
    if (rows != null) {
      return rows.parse(typed);
    }
    if ((Object) serializer instanceof TupleSerializer) {
      Tuple tuple = Tuple.newInstance(parts.size());
      List<TableDecoder.Typed> fields = typed.fields(parts.size());
      for (int i = 0; i < parts.size(); i++) {
        tuple.setField(part(i).parse(fields.get(i)), i);
      }
      return tuple;
    }
    Object instance = serializer.createInstance();
    if (instance == null) {
      throw new IOException("a key of this class cannot be made from text");
    }
    Class<?> type =
        instance instanceof Enum<?> constant ? constant.getDeclaringClass() : instance.getClass();
    return typed.as(type);
  }
}
