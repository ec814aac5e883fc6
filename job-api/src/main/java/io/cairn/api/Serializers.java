package io.cairn.api;

import io.cairn.encoding.bytes.DeclaredBytes;
import io.cairn.encoding.migration.Shapes;
import io.cairn.encoding.schema.Schema;
import io.cairn.encoding.typed.DeclaredType;
import io.cairn.encoding.typed.OwnSerializer;
import io.cairn.encoding.typed.ProtobufSerializer;
import io.cairn.encoding.typed.RecordSerializer;
import io.cairn.encoding.typed.ValueSerializer;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.lang.invoke.MethodType;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The serializers of common types. All of them are thread-safe. Most methods of the API also accept
 * a class, and then call {@link #of(Class)} themselves.
 *
 * <pre>{@code
 * Serializer<Trip> trips = Serializers.records(Trip.class);
 * Serializer<List<String>> names = Serializers.listOf(Serializers.string());
 * }</pre>
 */
public final class Serializers {
  private static final Serializer<String> STRING =
      simple(
          "string",
          (value, out) -> {
            byte[] bytes = value.getBytes(StandardCharsets.UTF_8);
            out.writeInt(bytes.length);
            out.write(bytes);
          },
          in -> DeclaredBytes.readText(in, in.readInt()));
  private static final Serializer<Long> LONG =
      simple("long", (value, out) -> out.writeLong(value), DataInput::readLong);
  private static final Serializer<Integer> INT =
      simple("int", (value, out) -> out.writeInt(value), DataInput::readInt);
  private static final Serializer<Double> DOUBLE =
      simple("double", (value, out) -> out.writeDouble(value), DataInput::readDouble);
  private static final Serializer<Boolean> BOOLEAN =
      simple("boolean", (value, out) -> out.writeBoolean(value), DataInput::readBoolean);
  private static final Serializer<byte[]> BYTES =
      simple(
          "bytes",
          (value, out) -> {
            out.writeInt(value.length);
            out.write(value);
          },
          Serializers::readBytes);

  private static final Map<Class<?>, Serializer<?>> BY_CLASS =
      Map.of(
          String.class,
          STRING,
          Long.class,
          LONG,
          Integer.class,
          INT,
          Double.class,
          DOUBLE,
          Boolean.class,
          BOOLEAN,
          byte[].class,
          BYTES);

  private Serializers() {}

  /**
   * Returns the default serializer for a class. The methods of the API use this serializer when
   * they are given a class. For example, it is {@link #string} for {@code String.class}, {@link
   * #records} for a Java record class, and {@link #messages} for a protobuf message. A job that
   * passes one of those serializers can therefore pass the class instead, and keep its state.
   * Enums, {@code BigDecimal}, {@code UUID} and the types of {@code java.time} are supported too.
   *
   * @throws IllegalArgumentException if values of the class cannot be serialized
   */
  @SuppressWarnings("unchecked") // Each serializer is stored under the class that it serializes.
  public static <T> Serializer<T> of(Class<T> type) {
    Class<T> boxed = (Class<T>) MethodType.methodType(type).wrap().returnType();
    Serializer<?> simple = BY_CLASS.get(boxed);
    if (simple != null) {
      return (Serializer<T>) simple;
    }
    if (type.isRecord()) {
      return (Serializer<T>) records(type.asSubclass(Record.class));
    }
    if (ProtobufSerializer.supports(type)) {
      return messages(type);
    }
    ValueSerializer<T> serializer = new ValueSerializer<>(boxed);
    return described(serializer.declaredType(), serializer::write, serializer::read);
  }

  /** Returns the serializer of strings, which writes their length and their UTF-8 bytes. */
  public static Serializer<String> string() {
    return STRING;
  }

  public static Serializer<Long> longs() {
    return LONG;
  }

  public static Serializer<Integer> integers() {
    return INT;
  }

  public static Serializer<Double> doubles() {
    return DOUBLE;
  }

  public static Serializer<Boolean> booleans() {
    return BOOLEAN;
  }

  public static Serializer<byte[]> bytes() {
    return BYTES;
  }

  /**
   * Returns the serializer of a Java record class. Making it is slow, so make it once.
   *
   * <p>A component may be a primitive, a string, a {@code byte[]}, a {@code BigDecimal}, a {@code
   * BigInteger}, a {@code UUID}, a date, time or duration of {@code java.time}, an enum, another
   * record or a protobuf message. It may also be an {@code Optional}, {@code List}, {@code Set} or
   * {@code Map} of these. Components may be null, but elements of collections may not.
   *
   * <p>A later version of the class keeps its state if components are added with a {@link Default},
   * reordered, {@linkplain RenamedFrom renamed}, widened or {@linkplain Dropped dropped}. For other
   * changes, see {@link Serializer#migratedFrom}.
   *
   * @throws IllegalArgumentException if a component has an unsupported type; the message names the
   *     component
   */
  public static <R extends Record> Serializer<R> records(Class<R> type) {
    return records(type, Map.of());
  }

  /**
   * Does the same as {@link #records(Class)} for records that also hold values of other classes, at
   * any depth.
   *
   * <pre>{@code
   * Serializers.records(Order.class, Map.of(Money.class, Money.SERIALIZER))
   * }</pre>
   *
   * @param others the serializer for each of those classes
   * @throws IllegalArgumentException if a component has an unsupported type; the message names the
   *     component
   */
  public static <R extends Record> Serializer<R> records(
      Class<R> type, Map<Class<?>, ? extends Serializer<?>> others) {
    Map<Class<?>, OwnSerializer> own = new HashMap<>();
    others.forEach((known, serializer) -> own.put(known, own(known, serializer)));
    RecordSerializer<R> serializer = RecordSerializer.of(type, own);
    return described(serializer.declaredType(), serializer::write, serializer::read);
  }

  @SuppressWarnings("unchecked") // The serializer is only given values of its own class.
  static OwnSerializer own(Class<?> type, Serializer<?> serializer) {
    Serializer<Object> given = (Serializer<Object>) serializer;
    return new OwnSerializer() {
      @Override
      public String schema() {
        return given.schema();
      }

      @Override
      public DeclaredType declaredType() {
        return DescribedSerializer.typeOf(given);
      }

      @Override
      public void write(Object value, DataOutput out) throws IOException {
        given.write(type.cast(value), out);
      }

      @Override
      public Object read(DataInput in) throws IOException {
        return given.read(in);
      }
    };
  }

  /**
   * Returns the serializer of a protobuf message class. Making it is slow, so make it once. State
   * of an older version of the message can still be read, unless a field number now has another
   * type.
   *
   * @param type a class that protoc has generated. The job's jar must contain the protobuf library.
   * @throws IllegalArgumentException if protoc has not generated the class
   */
  public static <M> Serializer<M> messages(Class<M> type) {
    ProtobufSerializer<M> serializer = ProtobufSerializer.of(type);
    return simple(serializer.schema(), serializer::write, serializer::read);
  }

  /** Returns the serializer of lists. A list that it reads is unmodifiable. */
  public static <T> Serializer<List<T>> listOf(Serializer<T> element) {
    return described(
        DescribedSerializer.container("list", List.of(element)),
        (values, out) -> {
          out.writeInt(values.size());
          for (T value : values) {
            element.write(value, out);
          }
        },
        in -> {
          int size = checkedLength(in.readInt());
          List<T> values = new ArrayList<>(Math.min(size, 1024));
          for (int i = 0; i < size; i++) {
            values.add(element.read(in));
          }
          return List.copyOf(values);
        });
  }

  /** Returns the serializer of pairs of a key and a value. */
  public static <K, V> Serializer<Map.Entry<K, V>> pairOf(Serializer<K> key, Serializer<V> value) {
    return described(
        DescribedSerializer.container("pair", List.of(key, value)),
        (pair, out) -> {
          key.write(pair.getKey(), out);
          value.write(pair.getValue(), out);
        },
        in -> Map.entry(key.read(in), value.read(in)));
  }

  /**
   * Returns a serializer made of two functions, of which one writes a value and the other reads it.
   *
   * @param schema the name of the format; see {@link Serializer#schema}
   */
  public static <T> Serializer<T> of(String schema, Writer<T> writer, Reader<T> reader) {
    return new Composed<>(schema, null, writer, reader);
  }

  private static <T> Serializer<T> simple(String schema, Writer<T> writer, Reader<T> reader) {
    return described(DeclaredType.simple(Schema.parse(schema)), writer, reader);
  }

  /** Returns a serializer whose bytes are laid out as its type says. */
  static <T> Serializer<T> described(DeclaredType type, Writer<T> writer, Reader<T> reader) {
    return new Composed<>(type.schema().text(), type, writer, reader);
  }

  @SuppressWarnings("unchecked") // The function is given only what the old serializer has read.
  static <O, T> Serializer<T> migrating(
      Serializer<T> now, Serializer<O> old, Function<? super O, ? extends T> function) {
    Objects.requireNonNull(function, "function");
    DeclaredType type = DescribedSerializer.typeOf(now);
    DeclaredType from = DescribedSerializer.typeOf(old);
    if (Shapes.areSame(from.schema(), type.schema())) {
      throw new IllegalArgumentException(
          ("values of %s cannot be told from those of the new type; rename a component whose"
                  + " meaning changes, or give a custom serializer a new name")
              .formatted(old.schema()));
    }
    UnaryOperator<Object> checked =
        value -> Objects.requireNonNull(function.apply((O) value), "migratedFrom returned null");
    var migration =
        new DeclaredType.Migration(from, own(Object.class, old), checked, own(Object.class, now));
    return described(type.with(migration), now::write, now::read);
  }

  /** A serializer made of two functions. Without a type, its bytes are opaque. */
  private static final class Composed<T> implements DescribedSerializer<T> {
    private final String schema;
    private final @Nullable DeclaredType type;
    private final Writer<T> writer;
    private final Reader<T> reader;

    Composed(String schema, @Nullable DeclaredType type, Writer<T> writer, Reader<T> reader) {
      this.schema = schema;
      this.type = type;
      this.writer = writer;
      this.reader = reader;
    }

    @Override
    public void write(T value, DataOutput out) throws IOException {
      writer.write(value, out);
    }

    @Override
    public T read(DataInput in) throws IOException {
      return reader.read(in);
    }

    @Override
    public String schema() {
      return schema;
    }

    @Override
    public DeclaredType declaredType() {
      return type == null ? DeclaredType.opaque(schema, own(Object.class, this)) : type;
    }

    @Override
    public String toString() {
      return "Serializer[" + schema + "]";
    }
  }

  /** The writing half of a serializer. */
  @FunctionalInterface
  public interface Writer<T> {
    void write(T value, DataOutput out) throws IOException;
  }

  /** The reading half of a serializer. */
  @FunctionalInterface
  public interface Reader<T> {
    T read(DataInput in) throws IOException;
  }

  private static byte[] readBytes(DataInput in) throws IOException {
    return DeclaredBytes.read(in, in.readInt());
  }

  private static int checkedLength(int length) throws IOException {
    if (length < 0) {
      throw new IOException("length " + length + " is negative: the data is corrupt");
    }
    return length;
  }
}
