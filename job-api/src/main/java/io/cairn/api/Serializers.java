package io.cairn.api;

import io.cairn.encoding.bytes.DeclaredBytes;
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
      of(
          "string",
          (value, out) -> {
            byte[] bytes = value.getBytes(StandardCharsets.UTF_8);
            out.writeInt(bytes.length);
            out.write(bytes);
          },
          in -> DeclaredBytes.readText(in, in.readInt()));
  private static final Serializer<Long> LONG =
      of("long", (value, out) -> out.writeLong(value), DataInput::readLong);
  private static final Serializer<Integer> INT =
      of("int", (value, out) -> out.writeInt(value), DataInput::readInt);
  private static final Serializer<Double> DOUBLE =
      of("double", (value, out) -> out.writeDouble(value), DataInput::readDouble);
  private static final Serializer<Boolean> BOOLEAN =
      of("boolean", (value, out) -> out.writeBoolean(value), DataInput::readBoolean);
  private static final Serializer<byte[]> BYTES =
      of(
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
    return of(serializer.schema(), serializer::write, serializer::read);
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
   * <p>The class may evolve in two ways without losing its state. It may gain {@code Optional}
   * components at its end, and its enums may gain constants at their end.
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
    return of(serializer.schema(), serializer::write, serializer::read);
  }

  @SuppressWarnings("unchecked") // The serializer is only given values of its own class.
  private static OwnSerializer own(Class<?> type, Serializer<?> serializer) {
    Serializer<Object> given = (Serializer<Object>) serializer;
    return new OwnSerializer() {
      @Override
      public String schema() {
        return given.schema();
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
    return of(serializer.schema(), serializer::write, serializer::read);
  }

  /** Returns the serializer of lists. A list that it reads is unmodifiable. */
  public static <T> Serializer<List<T>> listOf(Serializer<T> element) {
    return of(
        "list(" + element.schema() + ")",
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
    return of(
        "pair(" + key.schema() + "," + value.schema() + ")",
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
    return new Serializer<>() {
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
      public String toString() {
        return "Serializer[" + schema + "]";
      }
    };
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
