package io.cairn.testing;

import static io.cairn.api.Serializers.longs;
import static io.cairn.api.Serializers.string;
import static java.time.Duration.ofMillis;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.Aggregate;
import io.cairn.api.JobArguments;
import io.cairn.api.JobDefinition;
import io.cairn.api.KeyedContext;
import io.cairn.api.KeyedOperator;
import io.cairn.api.OperatorCode;
import io.cairn.api.Serializer;
import io.cairn.api.Serializers;
import io.cairn.api.SideOutput;
import io.cairn.api.Windows;
import io.cairn.api.generator.GeneratorSource;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests sliding windows with many panes. A record is its own timestamp, and its parity the key. */
@Tag("slow")
class LongSlidingWindowsTest {
  private static final SideOutput<Long> LATE = new SideOutput<>("late", longs());
  private static final long EARLY_MILLIS = 1_000;
  private static final long MINUTE = 60_000;
  private static final long DAY = 1_440 * MINUTE;

  private final Set<String> declaredStates = new TreeSet<>();
  private int formatLevel = 8;
  private Windows windows;
  private long lateness;
  private long merges;
  private long bytesWritten;
  private long largestRow;

  /** A polynomial hash. It depends on the order of the records, and its accumulator is mutable. */
  private final class OrderedHash implements Aggregate<Long, long[], Long> {
    @Override
    public long[] begin() {
      return new long[] {0, 1};
    }

    @Override
    public long[] add(long[] hash, Long record) {
      hash[0] = hash[0] * 31 + record;
      hash[1] *= 31;
      return hash;
    }

    @Override
    public long[] merge(long[] one, long[] other) {
      merges++;
      one[0] = one[0] * other[1] + other[0];
      one[1] *= other[1];
      return one;
    }

    @Override
    public Long result(long[] hash) {
      return hash[0];
    }

    @Override
    public Serializer<long[]> serializer() {
      return Serializers.of(
          "hash",
          (hash, out) -> {
            out.writeLong(hash[0]);
            out.writeLong(hash[1]);
          },
          in -> new long[] {in.readLong(), in.readLong()});
    }
  }

  private static long key(long record) {
    return record & 1;
  }

  /** Defines the operator from the fields, so that a restart picks up their changes. */
  @SuppressWarnings("unchecked") // The operator has the types that the job gives it.
  private KeyedOperator<Long, Long, String> operator() {
    JobDefinition job =
        JobDefinition.of(
            (builder, arguments) -> {
              var unused =
                  builder
                      .source("numbers", 1, () -> new GeneratorSource<Long>(n -> n, 1, 0), longs())
                      .withWatermarksMillis(number -> number, ofMillis(0))
                      .keyBy(LongSlidingWindowsTest::key, longs())
                      .window(windows)
                      .allowedLateness(ofMillis(lateness))
                      .early(ofMillis(EARLY_MILLIS))
                      .lateTo(LATE)
                      .aggregate(
                          "hashes",
                          1,
                          new OrderedHash(),
                          (key, window, hash) ->
                              key + " " + window.start().toEpochMilli() + " " + hash,
                          string());
            },
            JobArguments.none());
    var operator = ((OperatorCode.OfKeyed<Long, Long, String>) job.code(1)).code().get();
    return proxy(
        KeyedOperator.class,
        (self, method, arguments) -> {
          if (method.getName().equals("open")) {
            arguments[0] = observed((KeyedContext) arguments[0]);
          }
          return method.invoke(operator, arguments);
        });
  }

  /** Returns a context that has the test's format level, and counts the bytes that are written. */
  private KeyedContext observed(KeyedContext context) {
    return proxy(
        KeyedContext.class,
        (self, method, arguments) -> {
          if (method.getName().equals("formatLevel")) {
            return formatLevel;
          }
          if (Set.of("value", "map").contains(method.getName())) {
            declaredStates.add((String) arguments[0]);
            int last = arguments.length - 1;
            arguments[last] = counting((Serializer<?>) arguments[last]);
          }
          return method.invoke(context, arguments);
        });
  }

  private <V> Serializer<V> counting(Serializer<V> rows) {
    return Serializers.of(
        rows.schema(),
        (row, out) -> {
          ByteArrayOutputStream bytes = new ByteArrayOutputStream();
          rows.write(row, new DataOutputStream(bytes));
          bytesWritten += bytes.size();
          largestRow = Math.max(largestRow, bytes.size());
          out.write(bytes.toByteArray());
        },
        rows::read);
  }

  private static <I> I proxy(Class<I> type, InvocationHandler handler) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }

  private OperatorRun<Long, String> run() throws Exception {
    return OperatorRun.ofKeyed(this::operator, LongSlidingWindowsTest::key, longs());
  }

  /** Computes the expected output of one key from all of its records, without panes or timers. */
  private final class PlainKey {
    final List<String> results = new ArrayList<>();
    final List<Long> late = new ArrayList<>();
    private final TreeMap<Long, List<Long>> recordsByStart = new TreeMap<>();
    private final long size;
    private final long step;
    private final long paneMillis;
    private long watermark = Long.MIN_VALUE;
    private boolean wantsEarlyResults;

    PlainKey(long size, long step, long paneMillis) {
      this.size = size;
      this.step = step;
      this.paneMillis = paneMillis;
    }

    void add(long record) {
      long lastStart = Math.floorDiv(record, step) * step;
      if (lastStart + size + lateness <= watermark) {
        late.add(record);
        return;
      }
      wantsEarlyResults = true;
      long firstStart = Math.floorDiv(record - size, step) * step + step;
      for (long start = firstStart; start <= lastStart; start += step) {
        if (start + size + lateness > watermark) {
          recordsByStart.computeIfAbsent(start, unused -> new ArrayList<>()).add(record);
          if (start + size <= watermark) {
            emit(start);
          }
        }
      }
    }

    void advanceTo(long time) {
      emitEndingIn(watermark, time);
      watermark = time;
    }

    void emitEarly() {
      if (wantsEarlyResults) {
        emitEndingIn(watermark, Long.MAX_VALUE);
      }
      wantsEarlyResults = false;
    }

    private void emitEndingIn(long after, long until) {
      for (long start : recordsByStart.keySet()) {
        if (start + size > after && start + size <= until) {
          emit(start);
        }
      }
    }

    private void emit(long start) {
      List<Long> records = new ArrayList<>(recordsByStart.get(start));
      records.sort(Comparator.comparing(record -> Math.floorDiv(record, paneMillis)));
      long hash = records.stream().reduce(0L, (sum, record) -> sum * 31 + record);
      results.add(key(records.get(0)) + " " + start + " " + hash);
    }
  }

  @Test
  void randomInputGivesTheResultsOfAPlainComputationInTheSameOrder() throws Exception {
    long first = Long.getLong("cairn.firstSeed", 1);
    for (long seed = first; seed < first + (Boolean.getBoolean("cairn.full") ? 100 : 8); seed++) {
      walk(seed);
    }
  }

  /** Half of the walks begin with the layout of earlier releases. A third of them cross 1970. */
  private void walk(long seed) throws Exception {
    Random random = new Random(seed);
    long step = 6L * (1 + random.nextInt(3));
    long size = 6L * (17 + random.nextInt(120));
    long pane = size % step == 0 ? step : 6;
    windows = Windows.sliding(ofMillis(size), ofMillis(step));
    lateness = random.nextBoolean() ? 0 : random.nextInt(200);
    formatLevel = seed % 2 == 0 ? 7 : 8;
    List<PlainKey> plain = List.of(new PlainKey(size, step, pane), new PlainKey(size, step, pane));
    long time = seed % 3 == 0 ? -1_000 : random.nextLong(1L << 41);
    long clock = 0;
    try (var run = run()) {
      for (int turn = 1; turn <= 900; turn++) {
        int dice = random.nextInt(200);
        if (turn % 400 == 0) {
          formatLevel = 8;
          run.rescale(1 + random.nextInt(3));
        } else if (dice < 150) {
          long record =
              time + (dice < 110 ? random.nextInt(100) : random.nextLong(-2 * size, 2 * size));
          run.process(record);
          plain.get((int) key(record)).add(record);
        } else if (dice < 198) {
          time += random.nextInt(80) == 0 ? random.nextLong(5 * size) : random.nextInt(25);
          run.timeReaches(time);
          for (PlainKey each : plain) {
            each.advanceTo(time);
          }
        } else {
          clock += EARLY_MILLIS;
          run.advanceTo(clock);
          plain.forEach(PlainKey::emitEarly);
        }
      }
      run.timeReaches(Long.MAX_VALUE);
      for (int key = 0; key < 2; key++) {
        long parity = key;
        plain.get(key).advanceTo(Long.MAX_VALUE);
        assertEquals(
            plain.get(key).results,
            run.emitted().stream().filter(line -> line.startsWith(parity + " ")).toList(),
            "seed " + seed);
        assertEquals(
            plain.get(key).late,
            run.emitted(LATE).stream().filter(record -> key(record) == parity).toList(),
            "seed " + seed);
      }
    }
  }

  @Test
  void aDayThatSlidesByTheMinuteNeedsFewMergesAndSmallRows() throws Exception {
    windows = Windows.sliding(ofMillis(DAY), ofMillis(MINUTE));
    long records = 0;
    try (var run = run()) {
      for (long time = DAY; time < 3 * DAY; time += MINUTE) {
        run.process(time, time + 2, time + 4);
        records += 3;
        run.timeReaches(time + MINUTE);
      }
      assertEquals(2 * 1_440, run.emitted().size());
    }
    // One list of all panes needs 1,080 merges for a result here, and 46 kB for a record.
    assertTrue(merges < 20 * 2 * 1_440, merges + " merges");
    assertTrue(bytesWritten < 80 * records, bytesWritten + " bytes");
    assertTrue(largestRow <= 4 + 17 * 32, "a row of " + largestRow + " bytes");
  }

  @Test
  void aRecordFarBehindTheWatermarkCostsFewMerges() throws Exception {
    windows = Windows.sliding(ofMillis(DAY), ofMillis(MINUTE));
    Random random = new Random(1);
    try (var run = run()) {
      for (long time = DAY; time < 3 * DAY; time += MINUTE) {
        run.process(time, time - 2 * random.nextLong(DAY / 2));
        run.timeReaches(time + MINUTE);
      }
      assertTrue(merges < 35L * run.emitted().size(), merges + " merges");
    }
  }

  @Test
  void theNewLayoutIsUsedOnlyForManyPanesAndFromFormatLevelEight() throws Exception {
    windows = Windows.sliding(ofMillis(16), ofMillis(1));
    run().close();
    windows = Windows.sliding(ofMillis(17), ofMillis(1));
    formatLevel = 7;
    run().close();
    assertEquals(Set.of("panes"), declaredStates);
    formatLevel = 8;
    run().close();
    assertEquals(Set.of("panes", "pane-tree"), declaredStates);
  }

  @Test
  void processingTimeGivesTheSameResultsInBothLayouts() throws Exception {
    windows = Windows.sliding(ofMillis(400), ofMillis(10)).processingTime();
    List<List<String>> outputs = new ArrayList<>();
    for (int level : new int[] {7, 8}) {
      formatLevel = level;
      try (var run = run()) {
        for (long time = 0; time < 900; time += 7) {
          run.advanceTo(time);
          run.process(2 * time);
        }
        int beforeTheEnd = run.emitted().size();
        run.endOfInput();
        assertEquals(89, beforeTheEnd);
        assertEquals(89 + 40, run.emitted().size(), "each window is emitted once");
        outputs.add(run.emitted());
      }
    }
    assertEquals(outputs.get(0), outputs.get(1));
  }

  @Test
  void aNewVersionOfTheJobMayChangeTheStep() throws Exception {
    List<List<String>> outputs = new ArrayList<>();
    for (int level : new int[] {7, 8}) {
      formatLevel = level;
      windows = Windows.sliding(ofMillis(400), ofMillis(10));
      try (var run = run()) {
        run.process(LongStream.range(0, 60).map(n -> 10 * n).boxed().toArray(Long[]::new));
        run.timeReaches(100);
        windows = Windows.sliding(ofMillis(400), ofMillis(20));
        run.rescale(1);
        run.process(LongStream.range(25, 90).map(n -> 20 * n).boxed().toArray(Long[]::new));
        run.timeReaches(700);
        run.timeReaches(Long.MAX_VALUE);
        assertFalse(run.emitted().isEmpty());
        outputs.add(run.emitted());
      }
    }
    assertEquals(outputs.get(0), outputs.get(1));
  }

  @Test
  void aSessionThatALateRecordExtendsIsEmittedAgainAtItsNewEnd() throws Exception {
    windows = Windows.session(ofMillis(100));
    lateness = 1_000;
    try (var run = run()) {
      run.process(2L);
      run.timeReaches(110);
      run.process(50L);
      run.timeReaches(150);
      assertEquals(List.of("0 2 2", "0 2 " + (2 * 31 + 50)), run.emitted());
    }
  }
}
