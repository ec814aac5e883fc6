package io.cairn.api;

import static java.time.Duration.ofMillis;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.cairn.encoding.bytes.ByteReader;
import io.cairn.encoding.bytes.ByteWriter;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Tests the stored rows of one key. The golden rows must stay readable for ever. */
class PaneStoreTest {
  /** The panes 0 to 17 of 10 ms with one record each, after the window from 0 to 200 was read. */
  private static final String GOLDEN_TREE =
      """
      pane-tree 002000000000000000 1f090000000000000001090000000000000001\
      090000000000000001090000000000000001
      pane-tree 002000000000000001 1f090000000000000001090000000000000001\
      090000000000000001090000000000000001
      pane-tree 002000000000000002 1f090000000000000001090000000000000001\
      090000000000000001090000000000000001
      pane-tree 002000000000000003 1f090000000000000001090000000000000001\
      090000000000000001090000000000000001
      pane-tree 002000000000000004 13090000000000000001090000000000000001
      pane-tree 010800000000000000 1f090000000000000004090000000000000004\
      090000000000000004090000000000000004
      pane-tree 010800000000000001 01090000000000000002
      pane-tree 020200000000000000 0309000000000000001000
      pane-tree ff0000000000000000 0112000000000000000a000000000000000002
      panes - 00000000
      """;

  private final Map<String, String> rows = new TreeMap<>();
  private final Map<String, String> schemas = new TreeMap<>();
  private final Aggregate<String, Long, Long> count = Aggregates.count();
  private final PaneStore<String, Long> store =
      new PaneStore<>(
          proxy(KeyedContext.class, (self, method, arguments) -> answer(arguments)),
          new PaneRules<>(
              Windows.sliding(ofMillis(200), ofMillis(10)), 0, count, count.serializer()),
          0,
          false);

  private static <I> I proxy(Class<I> type, InvocationHandler handler) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }

  /** Answers {@code formatLevel}, {@code value} and {@code map} with states kept in hexadecimal. */
  private Object answer(Object[] declared) {
    if (declared == null) {
      return 8;
    }
    boolean isMap = declared.length == 3;
    Serializer<?> values = (Serializer<?>) declared[declared.length - 1];
    String keySchema = isMap ? ((Serializer<?>) declared[1]).schema() + " " : "";
    schemas.put((String) declared[0], keySchema + values.schema());
    InvocationHandler state =
        (self, method, arguments) -> {
          String row = declared[0] + " " + (isMap ? hex(declared[1], arguments[0]) : "-");
          switch (method.getName()) {
            case "get" -> {
              return rows.containsKey(row) ? read(values, rows.get(row)) : null;
            }
            case "put" -> rows.put(row, hex(values, arguments[arguments.length - 1]));
            default -> rows.remove(row);
          }
          return null;
        };
    return isMap ? proxy(MapState.class, state) : proxy(ValueState.class, state);
  }

  @SuppressWarnings("unchecked") // The value was passed to the state of this serializer.
  private static String hex(Object serializer, Object value) throws IOException {
    ByteWriter out = new ByteWriter();
    ((Serializer<Object>) serializer).write(value, out);
    return HexFormat.of().formatHex(out.copy());
  }

  private static <V> V read(Serializer<V> serializer, String hex) throws IOException {
    byte[] bytes = HexFormat.of().parseHex(hex);
    return serializer.read(new ByteReader(bytes, 0, bytes.length));
  }

  private String dump() {
    return rows.entrySet().stream()
        .map(row -> row.getKey() + " " + row.getValue() + "\n")
        .collect(Collectors.joining());
  }

  private void add(long timestamp) {
    Panes<String, Long> panes = store.load();
    var unused = panes.add(panes.boundsFor(timestamp), "record", Long.MIN_VALUE);
    panes.save();
  }

  @Test
  void aTreeIsWrittenAsTheGoldenRows() {
    for (long time = 0; time < 180; time += 10) {
      add(time);
    }
    assertEquals(18, store.load().window(200).value());
    assertEquals(GOLDEN_TREE, dump());
    assertEquals(
        Map.of("panes", "panes(long)", "pane-tree", "pane-node-address pane-node(long)"), schemas);
  }

  @Test
  void theGoldenRowsAreReadAndLeaveNothingBehindWhenTheyExpire() {
    GOLDEN_TREE
        .lines()
        .forEach(
            line -> {
              int value = line.lastIndexOf(' ');
              rows.put(line.substring(0, value), line.substring(value + 1));
            });
    assertEquals(new Pane<>(30, 230, 15L), store.load().window(230));
    add(55);
    assertEquals(16, store.load().window(230).value());
    Panes<String, Long> panes = store.load();
    panes.removeExpired(370);
    panes.save();
    assertEquals("", dump());
  }

  @Test
  void aLongListOfAnEarlierReleaseBecomesATreeWhenItIsLoaded() {
    StringBuilder list = new StringBuilder("00000012");
    for (long start = 0; start < 180; start += 10) {
      list.append("%016x%016x%016x".formatted(start, start + 10, 1));
    }
    rows.put("panes -", list.toString());
    assertEquals(18, store.load().window(200).value());
    assertEquals(GOLDEN_TREE, dump());
  }

  @Test
  void theMarkerOfATreeWhoseStateWasDroppedIsRemoved() {
    rows.put("panes -", "00000000");
    store.load().save();
    assertEquals("", dump());
  }

  @Test
  void aNodeHoldsValuesOfAnyLength() throws IOException {
    Serializer<PaneNode> nodes = PaneNode.serializer(Serializers.bytes());
    for (int length : new int[] {0, 253, 254, 255, 100_000}) {
      PaneNode node = new PaneNode();
      node.use(0, null);
      node.use(2, new byte[length]);
      node.use(3, new byte[1]);
      PaneNode copy = read(nodes, hex(nodes, node));
      assertNull(copy.value(0));
      assertEquals(length, copy.value(2).length);
      assertEquals(1, copy.value(3).length);
    }
  }
}
