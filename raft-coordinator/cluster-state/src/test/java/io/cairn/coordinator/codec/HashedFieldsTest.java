package io.cairn.coordinator.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.value.Field;
import io.cairn.protocol.FormatLevel;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/**
 * Changes one stored field at a time in the golden snapshots, and checks which changes the state
 * hash notices at format level 13. It must ignore the texts for people, and nothing else that the
 * hash with texts covers.
 */
class HashedFieldsTest {
  private static final Set<String> TEXTS =
      Set.of(
          "AbortCause.detail",
          "CheckpointState.salvage",
          "JobState.reason",
          "Rejected.reason",
          "Scaling.reason",
          "Trouble.cause",
          "Trouble.remedy",
          "Upgrade.reason");

  /** How often each field is changed in each snapshot. Each change builds the whole state again. */
  private static final int SAMPLES = 3;

  /** A copy of a value that differs in one field. */
  private record Change(String field, Object value) {}

  private final Set<String> hashed = new TreeSet<>();
  private final Set<String> leftOut = new TreeSet<>();

  @Test
  void theHashLeavesOutTheTextsAndNothingElse() throws Exception {
    for (String release : List.of("0.1.0", "0.4.0")) {
      changeEachField(ReleasedLog.raised(ReleasedLog.of(release).snapshot()));
    }
    for (int level = 11; level <= FormatLevel.NEWEST; level++) {
      String hex = String.join("", GoldenFilesTest.lines("snapshot-level-" + level + ".txt"));
      changeEachField(
          ReleasedLog.raised(
              SnapshotCodec.read(new ByteArrayInputStream(HexFormat.of().parseHex(hex)))));
    }

    assertEquals(new TreeSet<>(TEXTS), leftOut);
    assertEquals(List.of(), hashed.stream().filter(TEXTS::contains).toList());
    assertTrue(hashed.size() > 100, hashed.toString());
  }

  private void changeEachField(ClusterState state) throws Exception {
    List<Object> records = records(state);
    assertEquals(state.stateHash(), build(records).orElseThrow().stateHash());
    Map<String, Integer> tried = new HashMap<>();
    for (int i = 0; i < records.size(); i++) {
      for (Change change : changes("", records.get(i))) {
        if (tried.merge(change.field(), 1, Integer::sum) <= SAMPLES) {
          List<Object> changed = new ArrayList<>(records);
          changed.set(i, change.value());
          build(changed).ifPresent(other -> compare(change.field(), state, other));
        }
      }
    }
  }

  private void compare(String field, ClusterState state, ClusterState other) {
    if (other.stateHash() != state.stateHash()) {
      hashed.add(field);
    } else if (other.hash(true) != state.hash(true)) {
      leftOut.add(field);
    }
  }

  private static List<Object> records(ClusterState state) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    long count = new SnapshotWriter(out).write(state);
    InputStream in = new ByteArrayInputStream(out.toByteArray());
    List<Object> records = new ArrayList<>();
    while (records.size() < count) {
      records.add(SnapshotRecords.read(in));
    }
    return records;
  }

  /** Returns the state of these records, unless the reader refuses them. */
  private static Optional<ClusterState> build(List<Object> records) {
    try {
      SnapshotReader reader = new SnapshotReader();
      for (Object record : records) {
        reader.accept(record);
      }
      return Optional.of(reader.finish());
    } catch (IOException | IllegalArgumentException refused) {
      return Optional.empty();
    }
  }

  private static List<Change> changes(String field, Object value) throws Exception {
    StandIn other = value == null ? null : StandIn.of(value.getClass());
    if (other != null) {
      return ofStandIn(field, value, other);
    }
    if (value instanceof Record record) {
      return ofRecord(field, record, record.getClass());
    }
    if (value instanceof List<?> list && !list.isEmpty()) {
      List<Change> changes = new ArrayList<>();
      for (Change change : changes(field, list.get(0))) {
        List<Object> copy = new ArrayList<>(list);
        copy.set(0, change.value());
        changes.add(new Change(change.field(), copy));
      }
      return changes;
    }
    return another(value).map(changed -> new Change(field, changed)).stream().toList();
  }

  /** Changes the record that is stored in the value's place, and reads the value back from it. */
  private static List<Change> ofStandIn(String field, Object value, StandIn other)
      throws Exception {
    List<Change> changes = new ArrayList<>();
    for (Change change : ofRecord(field, (Record) other.to().apply(value), value.getClass())) {
      try {
        changes.add(new Change(change.field(), other.from().apply(change.value())));
      } catch (IllegalArgumentException refused) {
        // No snapshot can hold such a value.
      }
    }
    return changes;
  }

  private static Optional<Object> another(Object value) {
    if (value instanceof Enum<?> constant) {
      Object[] all = constant.getDeclaringClass().getEnumConstants();
      return Optional.of(all[0].equals(constant) ? all[all.length - 1] : all[0]);
    }
    if (value instanceof String text) {
      return text.isEmpty() ? Optional.empty() : Optional.of(text + "x");
    }
    if (value instanceof Long number) {
      return Optional.of(number + 1);
    }
    if (value instanceof Integer number) {
      return Optional.of(number + 1);
    }
    return value instanceof Boolean flag ? Optional.of(!flag) : Optional.empty();
  }

  private static List<Change> ofRecord(String field, Record record, Class<?> named)
      throws Exception {
    RecordComponent[] components = record.getClass().getRecordComponents();
    Constructor<?> constructor =
        record
            .getClass()
            .getDeclaredConstructor(
                Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new));
    constructor.setAccessible(true);
    Object[] values = new Object[components.length];
    for (int i = 0; i < values.length; i++) {
      var accessor = components[i].getAccessor();
      accessor.setAccessible(true);
      values[i] = accessor.invoke(record);
    }
    List<Change> changes = new ArrayList<>();
    for (int i = 0; i < values.length; i++) {
      // A record with one component, such as an id, is stored as the field that holds it.
      boolean wraps = values.length == 1 && components[i].getName().equals("value");
      if (!wraps && !components[i].isAnnotationPresent(Field.class)) {
        continue;
      }
      String name = wraps ? field : named.getSimpleName() + "." + components[i].getName();
      for (Change change : changes(name, values[i])) {
        Object[] arguments = values.clone();
        arguments[i] = change.value();
        create(constructor, arguments)
            .ifPresent(copy -> changes.add(new Change(change.field(), copy)));
      }
    }
    return changes;
  }

  private static Optional<Object> create(Constructor<?> constructor, Object[] arguments)
      throws Exception {
    try {
      return Optional.of(constructor.newInstance(arguments));
    } catch (InvocationTargetException e) {
      if (e.getCause() instanceof IllegalArgumentException) {
        return Optional.empty();
      }
      throw e;
    }
  }
}
