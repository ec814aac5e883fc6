package io.cairn.coordinator.codec;

import io.cairn.coordinator.protocol.snapshot.SegmentPath;
import io.cairn.coordinator.protocol.snapshot.SegmentSet;
import io.cairn.coordinator.protocol.value.Coded;
import io.cairn.coordinator.protocol.value.InlineBytes;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.setting.JobSettings;
import io.cairn.coordinator.state.value.Field;
import java.lang.invoke.MethodHandle;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Chooses how a component of a Java record is encoded in protobuf. The component's type determines
 * its {@link ValueFormat}.
 */
final class TypeFormats {
  private static final ValueFormat.Texts PATHS =
      new ValueFormat.Texts(path -> ((SegmentPath) path).bytes(), RecentPaths::of);

  private TypeFormats() {}

  /**
   * Returns the format of a type.
   *
   * @param field the component's annotation, or null if it has none
   */
  static ValueFormat of(Type type, @Nullable Field field) {
    if (type instanceof ParameterizedType generic) {
      return ofMany(
          (Class<?>) generic.getRawType(), generic.getActualTypeArguments(), String.valueOf(type));
    }
    Class<?> plain = (Class<?>) type;
    if (plain == String.class) {
      return ValueFormat.Texts.PLAIN;
    }
    if (plain == SegmentPath.class) {
      return PATHS;
    }
    if (plain == SegmentSet.class) {
      return new RepeatedFormat(PATHS, set -> ((SegmentSet) set).all(), TypeFormats::set);
    }
    if (plain == InlineBytes.class) {
      return new ValueFormat.Bytes(bytes -> ((InlineBytes) bytes).toArray(), InlineBytes::of);
    }
    if (plain == CheckpointEvent.AckRun.class) {
      return new ValueFormat.Bytes(
          run -> AckRunCodec.encode((CheckpointEvent.AckRun) run), AckRunCodec::decode);
    }
    if (plain == JobSettings.class) {
      return new PolicyFormat();
    }
    if (plain.isSealed()) {
      return new OneOfFormat(plain);
    }
    return plain.isRecord() ? ofRecord(plain, field) : ofNumber(plain, field);
  }

  private static ValueFormat ofMany(Class<?> type, Type[] of, String shown) {
    ValueFormat first = of(of[0], null);
    if (type == Optional.class && first instanceof ValueFormat.Texts texts) {
      return new ValueFormat.Texts(
          value -> ((Optional<?>) value).map(texts.to()).orElse(new byte[0]),
          text -> text.isEmpty() ? Optional.empty() : Optional.of(texts.from().apply(text)));
    }
    if (type == List.class) {
      return new RepeatedFormat(first, list -> (Collection<?>) list, list -> list);
    }
    if (type == SortedSet.class) {
      return new RepeatedFormat(first, set -> (Collection<?>) set, TreeSet::new);
    }
    if (type == java.util.SortedMap.class) {
      return RepeatedFormat.ofMap(first, of(of[1], null));
    }
    throw new IllegalStateException("no format for " + shown);
  }

  private static Object set(List<Object> paths) {
    SegmentSet set = SegmentSet.EMPTY;
    for (Object path : paths) {
      set = set.plus((SegmentPath) path);
    }
    return set;
  }

  /**
   * Returns the format of a record, which is normally stored as a message. The exception is a
   * record that only wraps one value, as an id does, and whose single component has no {@link
   * Field} annotation. Such a record is stored as the value of that component.
   */
  private static ValueFormat ofRecord(Class<?> type, @Nullable Field field) {
    StandIn other = StandIn.of(type);
    if (other != null) {
      return new ValueFormat.Messages(
          RecordFormat.of(other.type()), other.to(), other.from(), false);
    }
    RecordComponent[] components = type.getRecordComponents();
    if (Arrays.stream(components).anyMatch(each -> each.isAnnotationPresent(Field.class))) {
      boolean sparse = field != null && field.sparse();
      return new ValueFormat.Messages(
          RecordFormat.of(type), Function.identity(), Function.identity(), sparse);
    }
    if (components.length != 1) {
      throw new IllegalStateException("the components of " + type + " have no field numbers");
    }
    Function<Object, Object> value = Reflected.getter(components[0]);
    MethodHandle constructor = Reflected.constructor(type);
    ValueFormat inner = of(components[0].getGenericType(), field);
    if (inner instanceof ValueFormat.Numbers numbers) {
      return new ValueFormat.Numbers(
          record -> numbers.to().applyAsLong(value.apply(record)),
          number -> Reflected.make(constructor, numbers.from().apply(number)),
          numbers.absent(),
          numbers.bytes());
    }
    ValueFormat.Texts texts = (ValueFormat.Texts) inner;
    return new ValueFormat.Texts(
        record -> texts.to().apply(value.apply(record)),
        text -> Reflected.make(constructor, texts.from().apply(text)));
  }

  private static ValueFormat ofNumber(Class<?> type, @Nullable Field field) {
    long absent = field == null ? 0 : field.absent();
    boolean fixed = field != null && field.fixed();
    if (type == long.class || type == Long.class) {
      return new ValueFormat.Numbers(
          value -> (Long) value, number -> number, absent, fixed ? Long.BYTES : 0);
    }
    if (type == int.class || type == Integer.class) {
      return new ValueFormat.Numbers(
          value -> (Integer) value, number -> (int) number, absent, fixed ? Integer.BYTES : 0);
    }
    if (type == boolean.class) {
      return new ValueFormat.Numbers(
          value -> (Boolean) value ? 1 : 0, number -> number != 0, absent, 0);
    }
    return ofConstant(type, absent);
  }

  @SuppressWarnings({"unchecked", "rawtypes"}) // the type is an enum that implements Coded
  private static ValueFormat ofConstant(Class<?> type, long absent) {
    if (!type.isEnum() || !Coded.class.isAssignableFrom(type)) {
      throw new IllegalStateException("no format for " + type);
    }
    return new ValueFormat.Numbers(
        value -> ((Coded) value).code(),
        number -> (Object) Coded.of((Class) type, (int) number),
        absent,
        0);
  }
}
