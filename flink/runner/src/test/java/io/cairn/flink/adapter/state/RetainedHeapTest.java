package io.cairn.flink.adapter.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.flink.adapter.state.RandomStates.Action;
import io.cairn.flink.adapter.state.RandomStates.Call;
import io.cairn.flink.adapter.state.RandomStates.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.apache.flink.api.common.typeutils.base.StringSerializer;
import org.apache.flink.configuration.CheckpointingOptions;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.runtime.state.KeyGroupRange;
import org.apache.flink.runtime.state.KeyedStateBackend;
import org.apache.flink.runtime.state.hashmap.HashMapStateBackend;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs random programs whose state is several times the budget for objects. They must see the same
 * as on Flink's heap backend, and the heap that the backend really retains between two calls must
 * stay near that budget. The system properties {@code cairn.seed} and {@code cairn.seeds} choose
 * the first seed and the number of seeds.
 */
final class RetainedHeapTest {
  private static final int BUDGET_BYTES = 2 << 20;
  private static final double TOLERANCE = 1.5;
  private static final int PHASES = 4;
  private static final int MAX_CALLS = 4_000;

  /** This seed always runs. Its copies are larger than the budget, so no buffer may keep one. */
  private static final int SEED_WITH_LARGE_COPIES = 100;

  /** The heap is measured after adding this much, and at the end of each phase. */
  private static final int MEASURED_BYTES = BUDGET_BYTES;

  private Stores stores;
  private KeyedStateBackend<String> flink;
  private Stores.Backend<String> tested;
  private RandomStates expected;
  private RandomStates actual;
  private long emptyBytes;
  private long mostBytes;
  private final Map<Kind, Set<Integer>> usedKeys = new TreeMap<>();

  static LongStream seeds() {
    long first = Long.getLong("cairn.seed", Long.getLong("cairn.firstSeed", 1));
    int usual = Boolean.getBoolean("cairn.full") ? 500 : 3;
    LongStream chosen = LongStream.range(first, first + Integer.getInteger("cairn.seeds", usual));
    return LongStream.concat(LongStream.of(SEED_WITH_LARGE_COPIES), chosen).distinct();
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void aRandomProgramHasFlinksResultsAndStaysWithinItsBudget(long seed) throws Exception {
    try (Stores own = new Stores(Stores.Snapshots.USUAL, BUDGET_BYTES)) {
      Random random = new Random(new SplittableRandom(seed).nextLong());
      open(own, random);
      for (int phase = 0; phase < PHASES; phase++) {
        run(new Phase(random), random, "seed " + seed);
        if (random.nextInt(4) == 0) {
          tested.all.flush();
        }
      }
      for (Map.Entry<Kind, Set<Integer>> keys : usedKeys.entrySet()) {
        for (int key : keys.getValue()) {
          make(key, new Call(keys.getKey(), Action.ITERATE, 0, 1, 1, 0, false), "seed " + seed);
        }
      }
      measure();
      double share = (double) mostBytes / BUDGET_BYTES;
      String result = "seed %d retained %.2f times the budget".formatted(seed, share);
      System.out.println(result);
      assertTrue(share <= TOLERANCE, result);
    }
  }

  private void open(Stores own, Random random) throws Exception {
    stores = own;
    Configuration settings = new Configuration();
    if (random.nextBoolean()) {
      settings.set(CheckpointingOptions.CHECKPOINTING_INTERVAL, Duration.ofHours(1));
    }
    stores.configure(settings, null);
    stores.isSql = random.nextInt(4) == 0;
    KeyGroupRange all = KeyGroupRange.of(0, Stores.KEY_GROUPS - 1);
    flink =
        new HashMapStateBackend()
            .createKeyedStateBackend(
                stores.parameters(
                    StringSerializer.INSTANCE,
                    Stores.KEY_GROUPS,
                    all,
                    () -> own.nowMillis,
                    List.of()));
    tested = stores.task(0, 1);
    long types = random.nextLong();
    expected = new RandomStates(flink, stores.isSql, new Random(types));
    actual = new RandomStates(tested, stores.isSql, new Random(types));
    emptyBytes = ReachableHeap.bytes(tested.all, actual);
  }

  /** A habit of the program, which lasts until it has added three times the budget. */
  private static final class Phase {
    private final Kind kind;
    private final List<Action> actions = new ArrayList<>();
    private final int keys;
    private final int callsPerKey;
    private final int mapKeys;
    private final int entriesPerCall;
    private final int usualBytes;

    /** One in this many calls adds a hundred times the usual size. */
    private final int largeEvery;

    /** One in this many calls adds to its key, and the others read a few busy keys. */
    private final int coldEvery;

    Phase(Random random) {
      kind =
          random.nextInt(4) == 0
              ? Kind.MAP
              : List.of(Kind.values()).get(random.nextInt(Kind.values().length));
      boolean isLarge = (kind == Kind.MAP || kind == Kind.OTHER_MAP) && random.nextInt(3) == 0;
      keys = isLarge ? oneOf(random, 2, 8) : oneOf(random, 30, 300, MAX_CALLS);
      callsPerKey = oneOf(random, 1, 1, 5, 30);
      mapKeys = isLarge ? oneOf(random, 3_500, CachedMap.MAX_SLOTS, 6_000) : oneOf(random, 1, 50);
      entriesPerCall = isLarge ? 500 : 1;
      usualBytes = isLarge ? 16 : oneOf(random, 16, 500, 2_000, 8_000);
      largeEvery = usualBytes > 500 || isLarge ? Integer.MAX_VALUE : oneOf(random, 7, 64, 10_000);
      coldEvery = oneOf(random, 1, 1, 1, 4);
      for (Action action : Action.values()) {
        int weight = action == Action.APPEND ? oneOf(random, 4, 40) : oneOf(random, 0, 0, 1, 4);
        actions.addAll(Collections.nCopies(weight, action));
      }
    }

    private static int oneOf(Random random, int... choices) {
      return choices[random.nextInt(choices.length)];
    }

    Call call(Random random, boolean isCold) {
      return new Call(
          kind,
          isCold ? actions.get(random.nextInt(actions.size())) : Action.READ,
          entriesPerCall * random.nextInt(mapKeys / entriesPerCall),
          entriesPerCall,
          usualBytes * (random.nextInt(largeEvery) == 0 ? 100 : 1),
          random.nextInt(1_000),
          random.nextBoolean());
    }
  }

  private void run(Phase phase, Random random, String seed) throws Exception {
    long addedBytes = 0;
    long measuredAtBytes = 0;
    for (int n = 0; n < MAX_CALLS && addedBytes < 3L * BUDGET_BYTES; n++) {
      boolean isCold = random.nextInt(phase.coldEvery) == 0;
      int key = isCold ? n / phase.callsPerKey % phase.keys : random.nextInt(2);
      Call call = phase.call(random, isCold);
      usedKeys.computeIfAbsent(phase.kind, any -> new TreeSet<>()).add(key);
      make(key, call, seed);
      boolean adds = call.action() == Action.APPEND || call.action() == Action.REPLACE;
      addedBytes += call.entries() * ((adds ? call.heapBytes() : 0) + 100L);
      stores.nowMillis += call.entries() > 1 ? 50 : 1;
      if (n % 100 == 99) {
        tested.all.sweep();
      }
      if (addedBytes - measuredAtBytes > MEASURED_BYTES) {
        measuredAtBytes = addedBytes;
        measure();
      }
    }
    measure();
  }

  private void make(int key, Call call, String seed) throws Exception {
    flink.setCurrentKey("key" + key);
    tested.setCurrentKey("key" + key);
    assertEquals(expected.make(call), actual.make(call), () -> seed + ", key " + key + ", " + call);
  }

  private void measure() throws ReflectiveOperationException {
    tested.setCurrentKey("next");
    mostBytes = Math.max(mostBytes, ReachableHeap.bytes(tested.all, actual) - emptyBytes);
  }
}
