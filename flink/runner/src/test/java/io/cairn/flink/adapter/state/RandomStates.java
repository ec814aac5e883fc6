package io.cairn.flink.adapter.state;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.flink.api.common.functions.AggregateFunction;
import org.apache.flink.api.common.serialization.SerializerConfigImpl;
import org.apache.flink.api.common.state.AggregatingStateDescriptor;
import org.apache.flink.api.common.state.ListState;
import org.apache.flink.api.common.state.ListStateDescriptor;
import org.apache.flink.api.common.state.MapState;
import org.apache.flink.api.common.state.MapStateDescriptor;
import org.apache.flink.api.common.state.MergingState;
import org.apache.flink.api.common.state.ReducingStateDescriptor;
import org.apache.flink.api.common.state.State;
import org.apache.flink.api.common.state.StateDescriptor;
import org.apache.flink.api.common.state.StateTtlConfig;
import org.apache.flink.api.common.state.ValueState;
import org.apache.flink.api.common.state.ValueStateDescriptor;
import org.apache.flink.api.common.typeinfo.TypeInformation;
import org.apache.flink.api.common.typeutils.TypeSerializer;
import org.apache.flink.api.common.typeutils.base.IntSerializer;
import org.apache.flink.api.common.typeutils.base.ListSerializer;
import org.apache.flink.api.common.typeutils.base.LongSerializer;
import org.apache.flink.api.common.typeutils.base.StringSerializer;
import org.apache.flink.api.common.typeutils.base.array.BytePrimitiveArraySerializer;
import org.apache.flink.runtime.state.KeyedStateBackend;
import org.apache.flink.runtime.state.VoidNamespace;
import org.apache.flink.runtime.state.VoidNamespaceSerializer;
import org.apache.flink.table.data.GenericRowData;
import org.apache.flink.table.runtime.typeutils.RowDataSerializer;
import org.apache.flink.table.types.logical.IntType;

/**
 * One state of each kind in a backend, and the calls that an operator makes to them. Each value is
 * a list, so that it can grow.
 */
@SuppressWarnings("unchecked") // The seed chooses the types of the elements and the map keys.
final class RandomStates {
  static final int TTL_MILLIS = 4_000;

  enum Kind {
    VALUE,
    REDUCING,
    AGGREGATING,
    LIST,
    MAP,
    /** A map with the rows of SQL as keys, or else with keys that only {@code equals} compares. */
    OTHER_MAP
  }

  enum Action {
    APPEND,
    REPLACE,
    READ,
    ITERATE,
    REMOVE,
    CLEAR
  }

  /** The types of elements. As objects, they take one to twenty times their serialized size. */
  enum Element {
    BYTES(BytePrimitiveArraySerializer.INSTANCE),
    LONG(LongSerializer.INSTANCE),
    WORD(StringSerializer.INSTANCE);

    @SuppressWarnings("ImmutableEnumChecker") // These serializers have no state.
    private final TypeSerializer<Object> serializer;

    Element(TypeSerializer<?> serializer) {
      this.serializer = (TypeSerializer<Object>) serializer;
    }

    /** Returns new elements that take about this much heap. */
    List<Object> create(int heapBytes, int content) {
      List<Object> elements = new ArrayList<>();
      if (this == BYTES) {
        byte[] bytes = new byte[heapBytes];
        Arrays.fill(bytes, (byte) content);
        elements.add(bytes);
      }
      for (int i = 0; this != BYTES && i <= heapBytes / 48; i++) {
        elements.add(this == LONG ? (Object) (1_000L + content) : Integer.toString(content % 99));
      }
      return elements;
    }
  }

  /**
   * What an operator does for one record.
   *
   * @param entries how many entries of a map the call uses, beginning at the map key
   * @param stores whether a changed object is stored again
   */
  record Call(
      Kind kind,
      Action action,
      int mapKey,
      int entries,
      int heapBytes,
      int content,
      boolean stores) {}

  private final Map<Kind, State> states = new EnumMap<>(Kind.class);
  private final Map<Kind, Element> elements = new EnumMap<>(Kind.class);
  private final Map<Kind, Boolean> expiring = new EnumMap<>(Kind.class);
  private final RowDataSerializer rows = new RowDataSerializer(new IntType());
  private final boolean isSql;

  RandomStates(KeyedStateBackend<String> backend, boolean isSql, Random random) throws Exception {
    this.isSql = isSql;
    for (Kind kind : Kind.values()) {
      Element element = Element.values()[random.nextInt(Element.values().length)];
      StateDescriptor<?, ?> descriptor = descriptor(kind, element.serializer);
      boolean expires = random.nextInt(3) == 0;
      if (expires) {
        var ttl = StateTtlConfig.newBuilder(Duration.ofMillis(TTL_MILLIS));
        if (!(backend instanceof Stores.Backend)) {
          // Flink's cleanup may replace a map during an iteration, whose removals are then lost.
          ttl.disableCleanupInBackground();
        }
        descriptor.enableTimeToLive(
            (random.nextBoolean() ? ttl.updateTtlOnReadAndWrite() : ttl).build());
      }
      states.put(
          kind,
          backend.getPartitionedState(
              VoidNamespace.INSTANCE, VoidNamespaceSerializer.INSTANCE, descriptor));
      elements.put(kind, element);
      expiring.put(kind, expires);
    }
  }

  private StateDescriptor<?, ?> descriptor(Kind kind, TypeSerializer<Object> element) {
    var lists = new ListSerializer<>(element);
    TypeSerializer<?> otherKeys =
        isSql
            ? rows
            : TypeInformation.of(HeapBehaviourTest.Item.class)
                .createSerializer(new SerializerConfigImpl());
    return switch (kind) {
      case VALUE -> new ValueStateDescriptor<>("value", lists);
      case REDUCING -> new ReducingStateDescriptor<>("reducing", RandomStates::joined, lists);
      case AGGREGATING -> new AggregatingStateDescriptor<>("aggregating", new Joining(), lists);
      case LIST -> new ListStateDescriptor<>("list", element);
      case MAP -> new MapStateDescriptor<>("map", IntSerializer.INSTANCE, lists);
      case OTHER_MAP -> new MapStateDescriptor<>("other", otherKeys, lists);
    };
  }

  private static List<Object> joined(List<Object> first, List<Object> second) {
    first.addAll(second);
    return first;
  }

  private static final class Joining
      implements AggregateFunction<List<Object>, List<Object>, List<Object>> {
    @Override
    public List<Object> createAccumulator() {
      return new ArrayList<>();
    }

    @Override
    public List<Object> add(List<Object> value, List<Object> accumulator) {
      return joined(accumulator, value);
    }

    @Override
    public List<Object> getResult(List<Object> accumulator) {
      return accumulator;
    }

    @Override
    public List<Object> merge(List<Object> first, List<Object> second) {
      return joined(first, second);
    }
  }

  /** Makes a call, and returns a hash of all that it has seen. */
  long make(Call call) throws Exception {
    State state = states.get(call.kind);
    if (state instanceof MapState<?, ?>) {
      return useMap((MapState<Object, List<Object>>) state, call);
    }
    if (call.action == Action.CLEAR || call.action == Action.REMOVE) {
      state.clear();
      return 0;
    }
    if (state instanceof ValueState<?>) {
      return useValue((ValueState<List<Object>>) state, call);
    }
    var appending = (MergingState<Object, Iterable<Object>>) state;
    if (call.action == Action.READ || call.action == Action.ITERATE) {
      return hash(appending.get());
    }
    if (state instanceof ListState<?> list && call.action == Action.REPLACE) {
      ((ListState<Object>) list).update(added(call));
    } else if (state instanceof ListState<?> list) {
      ((ListState<Object>) list).addAll(added(call));
    } else {
      appending.add(added(call));
    }
    return 0;
  }

  private List<Object> added(Call call) {
    return elements.get(call.kind).create(call.heapBytes, call.content);
  }

  private long useValue(ValueState<List<Object>> state, Call call) throws Exception {
    if (call.action == Action.READ || call.action == Action.ITERATE) {
      return hash(state.value());
    }
    List<Object> before = call.action == Action.APPEND ? state.value() : null;
    List<Object> value = before == null ? added(call) : joined(before, added(call));
    if (before == null || call.stores || isSql) {
      state.update(value);
    }
    return value.size();
  }

  private long useMap(MapState<Object, List<Object>> map, Call call) throws Exception {
    if (call.action == Action.ITERATE) {
      return iterate(map, call);
    }
    long seen = 0;
    if (call.action == Action.CLEAR) {
      Iterable<List<Object>> taken = call.stores || isSql ? List.of() : map.values();
      map.clear();
      for (List<Object> value : taken) {
        seen += hash(value);
      }
      return seen;
    }
    for (int i = 0; i < call.entries; i++) {
      Object key = keyOf(call, call.mapKey + i);
      if (call.action == Action.REMOVE) {
        map.remove(key);
      } else if (call.action == Action.READ) {
        seen = 31 * seen + (call.stores ? hash(map.get(key)) : map.contains(key) ? 1 : 0);
      } else {
        List<Object> before = call.action == Action.APPEND ? map.get(key) : null;
        List<Object> value = before == null ? added(call) : joined(before, added(call));
        if (before == null || call.stores || isSql) {
          map.put(key, value);
        }
        seen = 31 * seen + value.size();
      }
    }
    // Whether a map of expired entries is empty depends on when they are cleaned up.
    return seen + (!expiring.get(call.kind) && map.isEmpty() ? 1 : 0);
  }

  private long iterate(MapState<Object, List<Object>> map, Call call) throws Exception {
    long seen = 0;
    for (Iterator<Map.Entry<Object, List<Object>>> all = map.iterator(); all.hasNext(); ) {
      Map.Entry<Object, List<Object>> entry = all.next();
      int key = entry.getKey().hashCode();
      seen += (2L * key + 1) * hash(entry.getValue());
      int choice = call.stores ? Math.floorMod(key + call.content, 16) : -1;
      if (choice == 0) {
        all.remove();
      } else if (choice == 1) {
        map.put(entry.getKey(), added(call));
      }
    }
    return seen;
  }

  private Object keyOf(Call call, int key) {
    if (call.kind == Kind.MAP) {
      return key;
    }
    // A large map compares bytes, so only the keys of a map that stays small differ in theirs.
    return isSql
        ? rows.toBinaryRow(GenericRowData.of(key)).copy()
        : HeapBehaviourTest.Item.of(key % 16, call.content);
  }

  private static long hash(Iterable<Object> elements) {
    long hash = 1;
    for (Object each : elements == null ? List.of() : elements) {
      hash = 31 * hash + (each instanceof byte[] b ? b.length + b[b.length / 2] : each.hashCode());
    }
    return hash;
  }
}
