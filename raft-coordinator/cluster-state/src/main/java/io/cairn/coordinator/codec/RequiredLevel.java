package io.cairn.coordinator.codec;

import io.cairn.coordinator.protocol.snapshot.Ack;
import io.cairn.coordinator.protocol.snapshot.SnapshotHandle;
import io.cairn.coordinator.protocol.snapshot.SnapshotStats;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.setting.CheckpointSchedule;
import io.cairn.coordinator.state.setting.JobSettings;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.value.Field;
import io.cairn.coordinator.state.value.Pools;
import io.cairn.coordinator.state.value.RuleLevel;
import io.cairn.protocol.FormatLevel;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.RecordComponent;
import java.util.Map;

/**
 * The format level that a cluster must have before an event may be written to the Raft log. The
 * format level is the version of the stored formats that the whole cluster has agreed to use.
 *
 * <p>The event's type declares a minimum {@link Field#level}. So does each field, enum constant and
 * setting that would be written. The cluster must have the highest of these levels. A field that is
 * absent or {@link Field#ignorable} requires no level.
 *
 * <p>The level is computed by reflection on each call. Call this class only for users' commands,
 * because it is too slow for the many acks of checkpoints. This class has no side effects.
 *
 * @param feature the feature that requires the level, described for users; empty if the level is 1
 */
public record RequiredLevel(int level, String feature) {
  private static final RequiredLevel FIRST = new RequiredLevel(FormatLevel.FIRST, "");
  private static final int EXPECTED_BYTES = 64;

  /** Returns the level that this event requires. */
  public static RequiredLevel of(Event event) {
    return ofKind(event.getClass()).max(ofValue(TypeFormats.of(event.getClass(), null), event));
  }

  /**
   * Returns the level that every instance of this Java record type requires, whatever its fields
   * hold.
   */
  public static RequiredLevel ofKind(Class<?> kind) {
    return declared(kind, kind.getSimpleName());
  }

  /** Returns the level from which an enum constant may be written. */
  static RequiredLevel ofConstant(Enum<?> constant) {
    if (constant instanceof Setting setting) {
      return FIRST.max(new RequiredLevel(setting.level(), setting.shown()));
    }
    try {
      return declared(constant.getDeclaringClass().getField(constant.name()), constant.name())
          .max(new RequiredLevel(ProtocolRecords.levelOf(constant), constant.name()));
    } catch (NoSuchFieldException e) {
      throw new IllegalStateException(constant + " is not a field of its enum", e);
    }
  }

  /** Returns the requirement with the higher level, or this one if the levels are equal. */
  public RequiredLevel max(RequiredLevel other) {
    return other.level > level ? other : this;
  }

  private static RequiredLevel ofValue(ValueFormat format, Object value) {
    if (format instanceof ValueFormat.Messages messages) {
      return ofRecord(messages.content(), messages.to().apply(value));
    }
    if (format instanceof OneOfFormat oneOf) {
      return ofKind(value.getClass()).max(ofValue(oneOf.format(value.getClass()), value));
    }
    if (format instanceof RepeatedFormat.Entries entries) {
      Map.Entry<?, ?> entry = (Map.Entry<?, ?>) value;
      return ofValue(entries.key(), entry.getKey()).max(ofValue(entries.value(), entry.getValue()));
    }
    RequiredLevel highest = FIRST;
    if (format instanceof RepeatedFormat repeated) {
      for (Object element : repeated.elements().apply(value)) {
        highest = highest.max(ofValue(repeated.element(), element));
      }
    } else if (value instanceof CheckpointEvent.AckRun run) {
      // an AckRun has no annotated fields, so the two records in each ack are checked instead
      for (Ack ack : run.acks()) {
        highest = highest.max(ofValue(TypeFormats.of(SnapshotHandle.class, null), ack.handle()));
        highest = highest.max(ofValue(TypeFormats.of(SnapshotStats.class, null), ack.stats()));
      }
    } else if (value instanceof JobSettings policy) {
      if (!policy.pool().equals(Pools.DEFAULT)) {
        highest = new RequiredLevel(RuleLevel.POOLS, "a pool");
      }
      for (Setting setting : CheckpointSchedule.unusual(policy)) {
        highest = highest.max(ofConstant(setting));
      }
    } else if (value instanceof Enum<?> constant) {
      highest = ofConstant(constant);
    }
    return highest;
  }

  private static RequiredLevel ofRecord(RecordFormat format, Object record) {
    RequiredLevel highest = FIRST;
    for (RecordFormat.Leaf leaf : format.leaves()) {
      Object value = leaf.getter().of(record);
      if (value != null && !leaf.isIgnorable() && isWritten(leaf, value)) {
        for (RecordComponent component : leaf.components()) {
          highest = highest.max(declared(component, component.getName()));
        }
        highest = highest.max(ofValue(leaf.format(), value));
      }
    }
    return highest;
  }

  /**
   * Returns whether the field would be written. This method writes the field to a scratch buffer,
   * so its answer always agrees with the real encoding.
   */
  private static boolean isWritten(RecordFormat.Leaf leaf, Object value) {
    WireBuffer bytes = new WireBuffer(EXPECTED_BYTES);
    leaf.format().write(bytes, leaf.field(), value, false);
    return bytes.size() > 0;
  }

  private static RequiredLevel declared(AnnotatedElement element, String name) {
    Field field = element.getAnnotation(Field.class);
    if (field == null || field.level() == FormatLevel.FIRST) {
      return FIRST;
    }
    return new RequiredLevel(field.level(), field.feature().isEmpty() ? name : field.feature());
  }
}
