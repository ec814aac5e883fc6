package io.cairn.coordinator.codec;

import com.google.protobuf.Descriptors.FieldDescriptor;
import io.cairn.coordinator.codec.Schema.Level;
import io.cairn.coordinator.codec.Schema.Member;
import io.cairn.coordinator.codec.Schema.Shape;
import io.cairn.coordinator.protocol.snapshot.SegmentPath;
import io.cairn.coordinator.protocol.value.Coded;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.setting.JobSettings;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.value.Field;
import io.cairn.coordinator.state.value.NotStored;
import io.cairn.coordinator.state.value.Reserved;
import io.cairn.coordinator.state.value.RuleLevel;
import io.cairn.protocol.FormatLevel;
import io.cairn.protocol.v1.AckRun;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Derives the {@link Schema} from the format objects that write and read the bytes. The Java types
 * supply only names and the widths of numbers. One use, one thread.
 */
final class SchemaBuilder {
  private static final Level FIRST = new Level(FormatLevel.FIRST, false);

  private final Map<String, Schema.Type> types = new LinkedHashMap<>();
  private final Map<String, String> origins = new HashMap<>();

  private SchemaBuilder() {}

  /** The schema of log entries, state snapshots and checkpoint metadata. */
  static Schema stored() {
    SchemaBuilder builder = new SchemaBuilder();
    List<String> roots =
        List.of(
            builder.message(LogCodec.LogEntry.class),
            builder.define(
                "SnapshotRecord",
                SnapshotRecords.class,
                () -> builder.kinds(SnapshotRecords.KINDS, "record", FIRST)),
            builder.message(StoredMetadata.class));
    return new Schema(roots, builder.types);
  }

  /**
   * The schema of one record.
   *
   * @throws IllegalStateException when its annotations break a rule
   */
  static Schema of(Class<?> record) {
    SchemaBuilder builder = new SchemaBuilder();
    return new Schema(List.of(builder.message(record)), builder.types);
  }

  private String message(Class<?> record) {
    return message(record, RecordFormat.of(record));
  }

  private String message(Class<?> record, RecordFormat format) {
    return define(nameOf(record), record, holders(record, format), () -> fields(format));
  }

  /** The record, and the types whose components or kinds are fields of its message. */
  private static Set<Class<?>> holders(Class<?> record, RecordFormat format) {
    Set<Class<?>> holders = new LinkedHashSet<>(List.of(record));
    for (RecordFormat.Leaf leaf : format.leaves()) {
      leaf.components().forEach(component -> holders.add(component.getDeclaringRecord()));
      if (leaf.format() instanceof OneOfFormat) {
        holders.add(last(leaf).getType());
      }
    }
    return holders;
  }

  private List<Member> fields(RecordFormat format) {
    List<Member> fields = new ArrayList<>();
    for (RecordFormat.Leaf leaf : format.leaves()) {
      String name =
          leaf.components().stream()
              .map(component -> snakeCase(component.getName()))
              .collect(Collectors.joining("_"));
      if (leaf.format() instanceof OneOfFormat oneOf) {
        fields.addAll(kinds(oneOf, name, levelOf(leaf)));
      } else {
        String entryName = last(leaf).getDeclaringRecord().getSimpleName() + camelCase(name);
        Shape shape = shape(last(leaf).getGenericType(), leaf.format(), entryName + "Entry");
        fields.add(new Member(leaf.field(), name, shape, levelOf(leaf), ""));
      }
    }
    return fields;
  }

  private static RecordComponent last(RecordFormat.Leaf leaf) {
    return leaf.components().get(leaf.components().size() - 1);
  }

  private static Level levelOf(RecordFormat.Leaf leaf) {
    int level = FormatLevel.FIRST;
    for (RecordComponent component : leaf.components()) {
      Field field = component.getAnnotation(Field.class);
      level = field == null ? level : Math.max(level, field.level());
    }
    return new Level(level, leaf.isIgnorable());
  }

  private List<Member> kinds(OneOfFormat format, String oneOf, Level outer) {
    List<Member> fields = new ArrayList<>();
    format
        .kinds()
        .forEach(
            (number, kind) -> {
              int own = RequiredLevel.ofKind(kind).level();
              Level level = new Level(Math.max(outer.number(), own), outer.ignorable());
              Shape shape = shape(kind, format.format(kind), "");
              fields.add(new Member(number, snakeCase(kind.getSimpleName()), shape, level, oneOf));
            });
    return fields;
  }

  /** The shape of a field; {@code entryName} names the message of its entries if it is a map. */
  private Shape shape(Type type, ValueFormat format, String entryName) {
    if (format instanceof ValueFormat.Numbers numbers) {
      return new Shape(number((Class<?>) type, numbers), false, numbers.absent());
    }
    if (format instanceof ValueFormat.Texts) {
      return Shape.of("string");
    }
    if (format instanceof ValueFormat.Bytes) {
      boolean isRun = type.equals(CheckpointEvent.AckRun.class);
      return Shape.of(isRun ? define("AckRun", AckRunCodec.class, this::columns) : "bytes");
    }
    if (format instanceof ValueFormat.Messages messages) {
      return Shape.of(message((Class<?>) type, messages.content()));
    }
    if (format instanceof PolicyFormat) {
      return Shape.of(define("JobSettings", JobSettings.class, SchemaBuilder::settings));
    }
    if (format instanceof RepeatedFormat repeated) {
      return repeated(type, repeated.element(), entryName);
    }
    throw new IllegalStateException("teach SchemaBuilder what " + format.getClass() + " writes");
  }

  private Shape repeated(Type type, ValueFormat element, String entryName) {
    // The only collection without a type argument is SegmentSet.
    Type[] of =
        type instanceof ParameterizedType generic
            ? generic.getActualTypeArguments()
            : new Type[] {SegmentPath.class};
    if (!(element instanceof RepeatedFormat.Entries entries)) {
      return new Shape(shape(of[0], element, entryName).type(), true, 0);
    }
    if (entries.key() instanceof ValueFormat.Texts
        && entries.value() instanceof ValueFormat.Texts) {
      return Shape.of("map<string, string>");
    }
    // Protobuf's own maps allow neither enums as keys nor lists as values.
    Supplier<List<Member>> entry =
        () ->
            List.of(
                new Member(1, "key", shape(of[0], entries.key(), ""), FIRST, ""),
                new Member(2, "value", shape(of[1], entries.value(), ""), FIRST, ""));
    return new Shape(define(entryName, Map.Entry.class, entry), true, 0);
  }

  private String number(Class<?> type, ValueFormat.Numbers format) {
    if (type.isRecord()) {
      return number(type.getRecordComponents()[0].getType(), format);
    }
    if (type.isEnum()) {
      return define(nameOf(type), type, () -> constants(type));
    }
    if (type == boolean.class) {
      return "bool";
    }
    if (format.bytes() > 0) {
      return "fixed" + format.bytes() * Byte.SIZE;
    }
    return type == int.class || type == Integer.class ? "int32" : "int64";
  }

  private static List<Member> constants(Class<?> type) {
    List<Member> constants = new ArrayList<>();
    for (Object each : type.getEnumConstants()) {
      Enum<?> constant = (Enum<?>) each;
      Level level = new Level(RequiredLevel.ofConstant(constant).level(), false);
      constants.add(new Member(((Coded) each).code(), constant.name(), Shape.CONSTANT, level, ""));
    }
    return constants;
  }

  private static List<Member> settings() {
    List<Member> fields = new ArrayList<>();
    for (Setting setting : Setting.values()) {
      if (setting.field() > 0) {
        Shape shape = new Shape("int64", false, setting.usual());
        Level level = new Level(setting.level(), false);
        fields.add(new Member(setting.field(), snakeCase(setting.shown()), shape, level, ""));
      }
    }
    fields.add(
        new Member(
            PolicyFormat.POOL_FIELD,
            "pool",
            Shape.of("string"),
            new Level(RuleLevel.POOLS, false),
            ""));
    return fields;
  }

  /** The fields of the agents' message, then a column for each field of SnapshotStats. */
  private List<Member> columns() {
    List<Member> columns = new ArrayList<>();
    for (FieldDescriptor field : AckRun.getDescriptor().getFields()) {
      String type = field.getType().name().toLowerCase(Locale.ROOT);
      Shape shape = new Shape(type, field.isRepeated(), 0);
      columns.add(new Member(field.getNumber(), field.getName(), shape, FIRST, ""));
    }
    int number = AckRun.INLINES_FIELD_NUMBER;
    for (Member metric : fields(RecordFormat.of(ProtocolRecords.Stats.class))) {
      Shape shape = new Shape(metric.shape().type(), true, 0);
      columns.add(new Member(++number, metric.name(), shape, metric.level(), ""));
    }
    return columns;
  }

  private String define(String name, Class<?> origin, Supplier<List<Member>> members) {
    return define(name, origin, Set.of(origin), members);
  }

  private String define(
      String name, Class<?> origin, Set<Class<?>> holders, Supplier<List<Member>> members) {
    String javaName = origin.getCanonicalName().replace("io.cairn.coordinator.", "");
    String earlier = origins.putIfAbsent(name, javaName);
    if (earlier != null) {
      require(earlier.equals(javaName), earlier + " and " + javaName + " are both called " + name);
      return name;
    }
    types.put(name, null); // keeps its place before the types that it uses
    List<Member> sorted =
        members.get().stream().sorted(Comparator.comparingInt(Member::number)).toList();
    Schema.Type type =
        new Schema.Type(
            name, origin.isEnum(), javaName, sorted, reserved(holders), notStored(holders));
    check(type);
    types.put(name, type);
    return name;
  }

  private static String reserved(Set<Class<?>> holders) {
    return holders.stream()
        .filter(holder -> holder.isAnnotationPresent(Reserved.class))
        .map(holder -> holder.getAnnotation(Reserved.class).value())
        .collect(Collectors.joining(", "));
  }

  private static List<String> notStored(Set<Class<?>> holders) {
    return holders.stream()
        .filter(Class::isRecord)
        .flatMap(holder -> List.of(holder.getRecordComponents()).stream())
        .filter(component -> component.isAnnotationPresent(NotStored.class))
        .map(each -> each.getName() + " (" + each.getAnnotation(NotStored.class).value() + ")")
        .toList();
  }

  private static void check(Schema.Type type) {
    int next = 1;
    for (Member member : type.members()) {
      String where = type.origin() + " " + member.name();
      require(!type.reserves(member.number()), where + " has a reserved number");
      int level = member.level().number();
      require(
          FormatLevel.FIRST <= level && level <= FormatLevel.NEWEST,
          where + " has level " + level + ", but FormatLevel.NEWEST is " + FormatLevel.NEWEST);
      for (; next < member.number(); next++) {
        require(type.reserves(next), where + " skips number " + next + ": list it in @Reserved");
      }
      next++;
    }
  }

  private static void require(boolean holds, String message) {
    if (!holds) {
      throw new IllegalStateException(message);
    }
  }

  /** A nested type is named with its outer one, unless that is only a container of records. */
  private static String nameOf(Class<?> type) {
    Class<?> outer = type.getEnclosingClass();
    if (outer == SnapshotRecords.class) {
      return "Snapshot" + type.getSimpleName();
    }
    boolean alone = outer == null || Event.class.isAssignableFrom(outer) || outer == LogCodec.class;
    return (alone ? "" : outer.getSimpleName()) + type.getSimpleName();
  }

  static String snakeCase(String name) {
    return name.replaceAll("(?<=[a-z0-9])([A-Z])", "_$1").toLowerCase(Locale.ROOT);
  }

  private static String camelCase(String name) {
    StringBuilder camel = new StringBuilder();
    for (String word : name.split("_", -1)) {
      camel.append(Character.toUpperCase(word.charAt(0))).append(word.substring(1));
    }
    return camel.toString();
  }
}
