package io.cairn.storage.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.Change;
import io.cairn.api.Default;
import io.cairn.api.DescribedSerializer;
import io.cairn.api.Dropped;
import io.cairn.api.RenamedFrom;
import io.cairn.api.Serializer;
import io.cairn.api.Serializers;
import io.cairn.api.ValueState;
import io.cairn.encoding.migration.SchemaHistory;
import io.cairn.encoding.schema.Schema;
import io.cairn.encoding.typed.DeclaredType;
import io.cairn.storage.snapshot.LocalSnapshot;
import io.cairn.storage.state.database.StateResources;
import io.cairn.storage.state.database.StateSettings;
import io.cairn.storage.state.schema.SchemaRules;
import io.cairn.storage.state.value.IncompatibleStateException;
import io.cairn.storage.state.value.StateAccessException;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a store does, and says, when new code opens it with other types. */
class SchemaMigrationTest {
  private static final Path GOLDEN = Path.of("src/test/resources/golden/schema-history-1.hex");

  @TempDir private Path directory;
  private final StateResources resources = new StateResources(8 << 20, 8 << 20);
  private final List<String> findings = new ArrayList<>();
  private boolean keepsVersions = true;
  private boolean rollback;
  private int snapshots;

  private enum Tier {
    BASIC,
    GOLD
  }

  private enum Level {
    @RenamedFrom("GOLD")
    PREMIUM,
    BASIC
  }

  private record First(int sum, String note, Tier tier, short visits) {}

  @Dropped("note")
  private record Second(
      Level tier,
      @RenamedFrom("sum") long balance,
      Optional<Short> visits,
      @Default("2026-01-31") LocalDate since) {}

  private record Third(BigDecimal euros) {}

  private record Small(long a) {}

  private record Large(@Default("7") int b, long a) {}

  private record Renamed(@RenamedFrom("a") long z) {}

  private record Undeclared(long z) {}

  private static final Serializer<Third> THIRD =
      Serializers.of(Third.class)
          .migratedFrom(Second.class, old -> new Third(BigDecimal.valueOf(old.balance(), 2)));

  @AfterEach
  void close() {
    resources.close();
  }

  private interface Use {
    void in(KeyedStateStore store) throws IOException;
  }

  /** Opens the last snapshot, uses it, and takes the next one. */
  private void next(Use use) throws IOException {
    findings.clear();
    StateSettings settings = StateSettings.of(resources, 128, 0, 1);
    try (KeyedStateStore store =
        KeyedStateStore.open(directory.resolve("s" + snapshots), settings)) {
      store.follow(
          new SchemaRules(
              keepsVersions,
              rollback,
              one -> findings.add((one.kind() + " " + one.text() + " " + one.consent()).strip())));
      select(store, 0);
      use.in(store);
      store.snapshotLocal(directory.resolve("s" + ++snapshots));
    }
  }

  private static void select(KeyedStateStore store, int key) {
    store.setCurrentKey(ByteBuffer.allocate(Integer.BYTES).putInt(key).array());
  }

  private <T> void fill(Serializer<T> serializer, int keys, IntFunction<T> values)
      throws IOException {
    next(
        store -> {
          ValueState<T> state = store.value("s", serializer);
          for (int key = 0; key < keys; key++) {
            select(store, key);
            state.put(values.apply(key));
          }
        });
  }

  private <T> void expect(T value, Serializer<T> serializer) throws IOException {
    next(store -> assertEquals(value, store.value("s", serializer).get()));
  }

  private String refusal(Serializer<?> serializer) throws IOException {
    List<String> said = new ArrayList<>();
    next(
        store ->
            said.add(
                assertThrows(IncompatibleStateException.class, () -> store.value("s", serializer))
                    .getMessage()));
    return said.get(0);
  }

  private static Second second(int key) {
    return new Second(Level.PREMIUM, key, Optional.of((short) 3), LocalDate.of(2026, 1, 31));
  }

  @Test
  void theFindingsNameEveryChangeAndWhatCannotBeReversed() throws IOException {
    fill(Serializers.of(First.class), 1, key -> new First(key, "x", Tier.GOLD, (short) 3));
    expect(second(0), Serializers.of(Second.class));
    assertEquals(
        List.of(
            "NOTE state s: renames Level.GOLD to PREMIUM, reorders Level, renames Second.sum to"
                + " balance, widens Second.balance from int to long, widens Second.visits from"
                + " short to optional(short), adds Second.since, reorders Second",
            "DROPS_DATA state s loses the values of Second.note",
            "IRREVERSIBLE the change of state s cannot be reversed: the values of Second.note are"
                + " lost, it widens Second.balance, it widens Second.visits"),
        findings);
    assertTrue(refusal(Serializers.of(First.class)).contains("it was long, is int"));
  }

  @Test
  void aLossNeedsConsentUnlessItTakesTheLastChangeBack() throws IOException {
    fill(Serializers.of(Large.class), 1, key -> new Large(1, 2));
    expect(new Small(2), Serializers.of(Small.class));
    assertTrue(
        findings.contains("DROPS_DATA state s loses the values of Small.b s.b"), "" + findings);
    expect(new Large(7, 2), Serializers.of(Large.class));
    next(store -> store.drop("s"));
    fill(Serializers.of(Small.class), 1, key -> new Small(2));
    expect(new Large(7, 2), Serializers.of(Large.class));
    expect(new Small(2), Serializers.of(Small.class));
    assertEquals(
        List.of(
            "DROPS_DATA state s returns to its previous schema, and loses the values of Small.b"),
        findings);
  }

  @Test
  void aRenameThatIsNotDeclaredIsRefusedWithTheAnnotation() throws IOException {
    fill(Serializers.of(Small.class), 1, Small::new);
    assertTrue(refusal(Serializers.of(Undeclared.class)).contains("@RenamedFrom(\"a\")"));
  }

  @Test
  void openingConvertsNothingAndAFunctionIsNeededUntilAllIsRewritten() throws IOException {
    fill(Serializers.of(Second.class), 5_000, SchemaMigrationTest::second);
    AtomicInteger calls = new AtomicInteger();
    Serializer<Third> counting =
        Serializers.of(Third.class)
            .migratedFrom(
                Second.class, old -> new Third(BigDecimal.valueOf(calls.getAndIncrement())));
    next(
        store -> {
          store.value("s", counting);
          assertEquals(0, calls.get());
        });
    assertTrue(calls.get() < 500, "the snapshot has converted " + calls);
    assertTrue(
        refusal(Serializers.of(Third.class)).contains("need the function migratedFrom Second"));
    next(
        store -> {
          store.value("s", counting);
          while (store.isMigrating()) {
            store.migrate();
          }
        });
    assertEquals(5_000, calls.get());
    next(store -> store.value("s", counting));
    assertEquals(List.of("NOTE state s does not need the function migratedFrom Second"), findings);
    next(store -> store.value("s", Serializers.of(Third.class)).get());
  }

  @Test
  void aFunctionThatThrowsFailsANewVersionButNotAnAcceptedOne() throws IOException {
    fill(Serializers.of(Second.class), 2_000, SchemaMigrationTest::second);
    Serializer<Third> broken = Serializers.of(Third.class).migratedFrom(Second.class, old -> null);
    Use migration =
        store -> {
          store.value("s", broken);
          while (store.isMigrating()) {
            store.migrate();
          }
        };
    next(
        store -> {
          store.value("s", THIRD);
          store.value("t", Serializers.of(Second.class)).put(second(0));
        });
    next(migration);
    assertTrue(refusal(Serializers.of(Third.class)).contains("need the function"));
    assertThrows(StateAccessException.class, () -> next(store -> store.value("t", broken)));
  }

  @Test
  void yearsOfChangesLeaveAShortHistory() throws Exception {
    SchemaHistory history = SchemaHistory.of("value<record Small{a:long}>");
    int longest = 0;
    for (int week = 0; week < 1_000; week++) {
      Class<?> type = List.of(Large.class, Renamed.class, Optionals.class).get(week % 3);
      history = history.evolve(valueOf(type), true).history();
      history = week % 10 == 0 ? history.migrated() : history;
      longest = Math.max(longest, history.bytes().length);
    }
    assertTrue(longest < 4_000, "the history has grown to " + longest);
  }

  private record Optionals(@RenamedFrom("z") long a, Optional<String> c) {}

  private static DeclaredType valueOf(Class<?> type) {
    return DeclaredType.container(
        "value", Schema.Brackets.ANGLE, List.of(DescribedSerializer.typeOf(Serializers.of(type))));
  }

  @Test
  void keysMayBeRenamedButNotMoved() throws IOException {
    next(
        store -> {
          store.declareKeys(DescribedSerializer.typeOf(Serializers.of(Small.class)));
          store.map("m", Serializers.of(Small.class), Serializers.integers()).put(new Small(1), 5);
        });
    next(
        store -> {
          var large = DescribedSerializer.typeOf(Serializers.of(Large.class));
          assertThrows(IncompatibleStateException.class, () -> store.declareKeys(large));
          store.declareKeys(DescribedSerializer.typeOf(Serializers.of(Renamed.class)));
          var map = store.map("m", Serializers.of(Renamed.class), Serializers.longs());
          assertEquals(5L, map.get(new Renamed(1)));
        });
    next(
        store -> {
          store.declareKeys(DescribedSerializer.typeOf(Serializers.of(Small.class)));
          var map = store.map("m", Serializers.of(Renamed.class), Serializers.longs());
          assertEquals(5L, map.get(new Renamed(1)));
        });
  }

  private record Money(long cents) {}

  private record Priced(Money price, int count) {}

  private record Labelled(String price, int count) {}

  @Dropped("price")
  private record Unpriced(int count) {}

  @Test
  void aComponentMayHaveACustomSerializerWithAFunction() throws IOException {
    Serializer<Money> money =
        Serializers.<Money>of(
                "money/1", (m, out) -> out.writeLong(m.cents()), in -> new Money(in.readLong()))
            .migratedFrom(String.class, text -> new Money(Long.parseLong(text)));
    Map<Class<?>, Serializer<?>> own = Map.of(Money.class, money);
    fill(Serializers.of(Labelled.class), 1, key -> new Labelled("12", 3));
    expect(new Priced(new Money(12), 3), Serializers.records(Priced.class, own));
    assertTrue(refusal(Serializers.of(Unpriced.class)).contains("the serializer of money/1"));
    expect(new Unpriced(3), Serializers.records(Unpriced.class, own));
  }

  @Test
  void aPartialChangeKeepsItsKnownComponents() throws IOException {
    Map<String, Object> known = Map.of("sum", 4, "note", "x");
    fill(Change.serializer(First.class), 1, key -> Change.upsert(First.class, known));
    expect(Change.upsert(Second.class, Map.of("balance", 4L)), Change.serializer(Second.class));
  }

  @Test
  void anOlderReleaseInTheClusterAllowsOnlyWhatItCanRead() throws IOException {
    keepsVersions = false;
    fill(Serializers.of(Small.class), 1, Small::new);
    assertTrue(refusal(Serializers.of(Large.class)).contains("format level 13"));
    expect(new Renamed(0), Serializers.of(Renamed.class));
    assertTrue(findings.toString().contains("IRREVERSIBLE"), findings::toString);
  }

  private record BadDefault(@Default("many") int count) {}

  private record Swapped(@RenamedFrom("b") int a, @RenamedFrom("a") int b) {}

  @Test
  void aMistakenDeclarationIsRefusedWhenTheSerializerIsMade() {
    assertEquals(
        "BadDefault.count has a bad @Default: 'many' is no int",
        assertThrows(IllegalArgumentException.class, () -> Serializers.of(BadDefault.class))
            .getMessage());
    assertThrows(IllegalArgumentException.class, () -> Serializers.of(Swapped.class));
    assertThrows(
        IllegalArgumentException.class,
        () -> Serializers.of(Renamed.class).migratedFrom(Undeclared.class, old -> new Renamed(1)));
  }

  /** The golden file is a task's state with three versions of values. It must never change. */
  @Test
  void theGoldenStateIsRead() throws IOException {
    Files.write(
        Files.createDirectory(directory.resolve("s0")).resolve(LocalSnapshot.TASK_STATE_FILE),
        HexFormat.of().parseHex(Files.readString(GOLDEN).replace("\n", "")));
    next(
        store -> {
          ValueState<Third> state = store.value("s", THIRD);
          assertTrue(store.isMigrating());
          for (int key = 0; key < 3; key++) {
            select(store, key);
            assertEquals(new Third(BigDecimal.valueOf(key, 2)), state.get());
          }
        });
  }

  @Test
  void aNewerVersionOfTheHistoryIsRefused() throws IOException {
    byte[] bytes = SchemaHistory.of("value<long>").bytes();
    assertFalse(SchemaHistory.read(bytes).isTagged());
    bytes[0]++;
    assertTrue(
        assertThrows(IOException.class, () -> SchemaHistory.read(bytes))
            .getMessage()
            .contains("newer release"));
  }

  private record Aside(@RenamedFrom("a") long old, @Default long a) {}

  @Dropped("old")
  private record Tidied(long a) {}

  private record Wider(long z, @Default long a) {}

  private enum Three {
    BASIC,
    GOLD,
    TRIAL
  }

  private enum Merged {
    @RenamedFrom("TRIAL")
    BASIC,
    GOLD
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anAnnotationOverrulesAFamiliarSchemaExceptInARollback(boolean returns) throws IOException {
    fill(Serializers.listOf(Serializers.of(Small.class)), 1, key -> List.of(new Small(7)));
    fill(Serializers.listOf(Serializers.of(Aside.class)), 1, key -> List.of(new Aside(7, 500)));
    rollback = returns;
    expect(
        List.of(new Tidied(returns ? 7 : 500)), Serializers.listOf(Serializers.of(Tidied.class)));
    assertEquals(!returns, findings.toString().contains("IRREVERSIBLE"), findings::toString);
  }

  @Test
  void anAnnotationThatIsLeftOverDoesNotPreventAReturn() throws IOException {
    fill(Serializers.of(Renamed.class), 1, key -> new Renamed(7));
    fill(Serializers.of(Wider.class), 1, key -> new Wider(7, 500));
    expect(new Renamed(7), Serializers.of(Renamed.class));
  }

  @Test
  void theConstantThatWasAddedLastCanBeMergedIntoAnother() throws IOException {
    fill(Serializers.of(Tier.class), 1, key -> Tier.GOLD);
    fill(Serializers.of(Three.class), 1, key -> Three.TRIAL);
    expect(Merged.BASIC, Serializers.of(Merged.class));
    assertEquals("DROPS_DATA state s: merges Merged.TRIAL into BASIC", findings.get(0));
  }
}
