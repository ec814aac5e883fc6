package io.cairn.agent.task;

import io.cairn.api.OperatorState;
import io.cairn.api.Serializer;
import io.cairn.storage.entries.ListSchemas;
import io.cairn.storage.state.operator.OperatorStateStore;
import io.cairn.storage.state.schema.SchemaRules;
import io.cairn.storage.state.value.IncompatibleStateException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Implements {@link OperatorState}, a list in which user code keeps non-keyed state. The elements
 * are held in memory as objects, and are serialized into the task's operator state store before
 * each snapshot.
 */
final class HeldList<V> implements OperatorState<V> {
  private final String name;
  private final Serializer<V> serializer;
  private final Redistribution redistribution;
  private final OperatorStateStore state;
  private final SchemaRules.Opened schema;
  private List<V> elements = new ArrayList<>();

  private HeldList(
      String name,
      Serializer<V> serializer,
      Redistribution redistribution,
      OperatorStateStore state,
      SchemaRules.Opened schema) {
    this.schema = schema;
    this.name = name;
    this.serializer = serializer;
    this.redistribution = redistribution;
    this.state = state;
  }

  /**
   * Opens a list and fills it with its elements from the restored checkpoint. Elements of an
   * earlier schema are converted at once, because a list is small enough to be in memory.
   *
   * @param name the list's name in the operator state store
   * @throws IncompatibleStateException if an element cannot be deserialized
   */
  static <V> HeldList<V> open(
      String name,
      Serializer<V> serializer,
      OperatorState.Redistribution redistribution,
      OperatorStateStore state,
      SchemaRules rules) {
    List<byte[]> restored = state.getList(name);
    if (restored != null && redistribution == Redistribution.BROADCAST && !restored.isEmpty()) {
      // After a rescale, there is one copy of a broadcast list from each old task. The first copy
      // is used.
      restored = separate(restored.get(0));
    }
    boolean isEmpty = restored == null || restored.isEmpty();
    SchemaRules.Opened schema = ListSchemas.open(name, isEmpty, serializer, state, rules);
    HeldList<V> list = new HeldList<>(name, serializer, redistribution, state, schema);
    if (restored != null) {
      for (byte[] bytes : restored) {
        list.elements.add(list.read(bytes));
      }
    }
    return list;
  }

  private V read(byte[] bytes) {
    try {
      ByteArrayInputStream in = new ByteArrayInputStream(schema.values().plain(new byte[0], bytes));
      V element = serializer.read(new DataInputStream(in));
      if (in.available() > 0) {
        throw new IOException(in.available() + " bytes are left over");
      }
      return element;
    } catch (IOException e) {
      var refusal =
          new IncompatibleStateException(
              name + " holds an element that cannot be read: " + e.getMessage());
      refusal.initCause(e);
      throw refusal;
    }
  }

  /** Serializes the elements into the operator state store. */
  void keep() throws IOException {
    List<byte[]> written = new ArrayList<>();
    for (V element : elements) {
      ByteArrayOutputStream bytes = new ByteArrayOutputStream();
      bytes.writeBytes(schema.values().tag());
      serializer.write(element, new DataOutputStream(bytes));
      written.add(bytes.toByteArray());
    }
    if (redistribution == Redistribution.BROADCAST) {
      written = List.of(concatenate(written));
    }
    state.putList(
        name,
        redistribution == Redistribution.SPLIT
            ? OperatorStateStore.Redistribution.SPLIT
            : OperatorStateStore.Redistribution.UNION,
        written);
    ListSchemas.keep(name, schema.history(), state);
  }

  /** Concatenates the elements into one array. Each element is preceded by its length (4 bytes). */
  private static byte[] concatenate(List<byte[]> elements) {
    ByteBuffer all =
        ByteBuffer.allocate(elements.stream().mapToInt(each -> Integer.BYTES + each.length).sum());
    elements.forEach(each -> all.putInt(each.length).put(each));
    return all.array();
  }

  private static List<byte[]> separate(byte[] all) {
    List<byte[]> elements = new ArrayList<>();
    for (ByteBuffer in = ByteBuffer.wrap(all); in.hasRemaining(); ) {
      byte[] element = new byte[in.getInt()];
      in.get(element);
      elements.add(element);
    }
    return elements;
  }

  @Override
  public List<V> get() {
    return List.copyOf(elements);
  }

  @Override
  public void add(V element) {
    elements.add(element);
  }

  @Override
  public void set(List<? extends V> now) {
    elements = new ArrayList<>(now);
  }
}
