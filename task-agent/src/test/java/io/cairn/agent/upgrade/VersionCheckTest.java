package io.cairn.agent.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.CheckFinding;
import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobDefinition;
import io.cairn.api.KeyedContext;
import io.cairn.api.KeyedOperator;
import io.cairn.api.Output;
import io.cairn.api.ParameterStore;
import io.cairn.api.Preflight;
import io.cairn.api.Serializers;
import io.cairn.api.Sink;
import io.cairn.api.TaskContext;
import io.cairn.api.Ttl;
import io.cairn.api.generator.GeneratorSource;
import io.cairn.protocol.v1.JobCheck;
import io.cairn.protocol.v1.OperatorCheck;
import io.cairn.storage.blob.InMemoryBlobStore;
import io.cairn.storage.entries.OperatorStateNames;
import io.cairn.storage.entries.ParameterEntry;
import io.cairn.storage.state.StateOutline;
import io.cairn.storage.state.TaskStateFile;
import io.cairn.storage.state.database.StateResources;
import io.cairn.storage.state.operator.OperatorStateStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What an agent finds out about a new version before the old one is touched. */
class VersionCheckTest {
  @SuppressWarnings("UnnecessaryLambda") // The tests use it as a value.
  private static final Consumer<KeyedContext> AS_BEFORE =
      state -> state.value("total", Serializers.longs());

  @TempDir private Path directory;
  private final StateResources resources = new StateResources(8 << 20, 8 << 20);
  private final List<String> calls = new CopyOnWriteArrayList<>();
  private Duration patience = Duration.ofSeconds(60);
  private String keySchema = "long";
  private String stored = "value<long>";
  private final SortedMap<String, TaskStateFile.Entry> lists = new TreeMap<>();

  private class Unchecked implements Sink<Long> {
    @Override
    public void open(TaskContext context) {
      calls.add("sink opened");
    }

    @Override
    public void restore(List<byte[]> prepared) {}

    @Override
    public void write(Long record) {}

    @Override
    public Optional<byte[]> prepare(long checkpointId) {
      return Optional.empty();
    }

    @Override
    public void commit(byte[] transaction) {}
  }

  private final class Checked extends Unchecked implements Preflight {
    private final Preflight check;

    Checked(Preflight check) {
      this.check = check;
    }

    @Override
    public void preflight(TaskContext context) throws Exception {
      check.preflight(context);
    }
  }

  private final class Declaring implements KeyedOperator<Long, Long, Long> {
    private final Consumer<KeyedContext> declare;

    Declaring(Consumer<KeyedContext> declare) {
      this.declare = declare;
    }

    @Override
    public void open(KeyedContext context) {
      declare.accept(context);
    }

    @Override
    public void process(Long key, Long record, Output<Long> out) {}

    @Override
    public void close() {
      calls.add("operator closed");
    }
  }

  @AfterEach
  void close() {
    resources.close();
  }

  /** Returns the results of the source, the operator and the sink, one line each. */
  private List<String> check(
      Consumer<KeyedContext> states, Supplier<Sink<Long>> sink, String... dropped)
      throws Exception {
    Job job =
        (builder, arguments) ->
            builder
                .source("in", 1, () -> new GeneratorSource<Long>(n -> n, 1, 0), Serializers.longs())
                .keyBy(n -> n, Serializers.longs())
                .process("sum", 1, () -> new Declaring(states), Serializers.longs())
                .sink("out", 1, sink);
    JobArguments none = JobArguments.of(Map.of());
    var outline = new StateOutline(keySchema, new TreeMap<>(Map.of("total", stored)), lists);
    JobCheck asked =
        JobCheck.newBuilder()
            .setFormatLevel(11)
            .addAllParallelism(List.of(1, 3, 3))
            .addAllDroppedStates(List.of(dropped))
            .build();
    var host =
        new VersionCheck.Surroundings(new InMemoryBlobStore(), resources, Map.of(), directory);
    List<OperatorCheck> results =
        new VersionCheck(host, patience)
            .run(
                asked,
                JobDefinition.of(job, none),
                none,
                Map.of("sum", outline),
                new LossCheck(host.store(), "", asked.getChange()));
    return results.stream().map(VersionCheckTest::line).toList();
  }

  private static String line(OperatorCheck result) {
    StringBuilder line = new StringBuilder(result.getResult() + " " + result.getDetail());
    result
        .getFindingsList()
        .forEach(one -> line.append(" | " + one.getKind() + " " + one.getText()));
    return line.toString();
  }

  @Test
  void aTtlThatWasNotRecordedIsNamedAsNotChecked() throws Exception {
    stored = "spans<int,pair(long,long)>";
    Ttl ttl = Ttl.of(Duration.ofDays(30)).processingTime();
    String line = check(state -> state.value("total", Long.class, ttl), Unchecked::new).get(1);
    assertTrue(
        line.matches("RESULT_PASSED.*NOT_CHECKED .*which TTL .* state total .*format level 13"),
        line);
  }

  @ParameterizedTest
  @CsvSource({"1, IRREVERSIBLE", "30, NOTE"})
  void onlyALongerTtlIsANote(int days, String kind) throws Exception {
    stored = "spans<int,pair(long,long)>";
    var old =
        ParameterStore.Generation.current(
            0, Map.of("TTL", "3 d", "time domain", "processing time"));
    var entry = new ParameterEntry(0, 127, 0, 0, 0, new TreeMap<>(Map.of("total", List.of(old))));
    lists.put(
        OperatorStateNames.PARAMETERS,
        new TaskStateFile.Entry(OperatorStateStore.Redistribution.UNION, List.of(entry.bytes())));
    Ttl ttl = Ttl.of(Duration.ofDays(days)).processingTime();

    String line = check(state -> state.value("total", Long.class, ttl), Unchecked::new).get(1);

    assertTrue(line.matches("RESULT_PASSED[^|]*. " + kind + " the TTL .* from 3 d to .*"), line);
  }

  @Test
  void aTtlForAStateThatHadNoneIsRefused() throws Exception {
    Ttl ttl = Ttl.of(Duration.ofDays(30)).processingTime();
    String line = check(state -> state.value("total", Long.class, ttl), Unchecked::new).get(1);
    assertTrue(line.matches("RESULT_FAILED.* from none to 30 d.*--drop-state sum/total"), line);
  }

  @Test
  void findingsAreReportedAndALossNeedsConsent() throws Exception {
    Consumer<KeyedContext> losing =
        AS_BEFORE.andThen(
            state -> {
              state.report(CheckFinding.dropsData("loses lastSeen", "total.lastSeen"));
              state.report(CheckFinding.irreversible("no way back"));
            });
    assertFailed("--drop-component sum/total.lastSeen", check(losing, Unchecked::new).get(1));
    assertEquals(
        "RESULT_PASSED opens with the job's state | DROPS_DATA loses lastSeen"
            + " | IRREVERSIBLE no way back",
        check(losing, Unchecked::new, "sum/total.lastseen").get(1));
  }

  @Test
  void manyFindingsHideNoKind() throws Exception {
    Consumer<KeyedContext> talkative =
        AS_BEFORE.andThen(
            state -> {
              for (int i = 0; i < 1_000; i++) {
                state.report(CheckFinding.note("note " + i));
              }
              state.report(CheckFinding.irreversible("no way back"));
            });
    String line = check(talkative, Unchecked::new).get(1);
    assertTrue(line.length() < 5_000 && line.contains("IRREVERSIBLE no way back"), line);
  }

  @Test
  void aSinkThatWritesAtOnceIsNamed() throws Exception {
    Supplier<Sink<Long>> immediate =
        () ->
            new Unchecked() {
              @Override
              public boolean writesAtOnce() {
                return true;
              }
            };
    assertTrue(check(AS_BEFORE, immediate).get(2).contains("| WRITES_AT_ONCE"));
  }

  private static void assertFailed(String part, String line) {
    assertTrue(line.startsWith("RESULT_FAILED") && line.contains(part), line);
  }

  @Test
  void anOperatorIsOpenedAndClosedButASinkIsNot() throws Exception {
    assertEquals(
        List.of(
            "RESULT_PASSED can read",
            "RESULT_PASSED opens with the job's state",
            "RESULT_SKIPPED its code does not implement Preflight"),
        check(AS_BEFORE, Unchecked::new));
    assertEquals(List.of("operator closed"), calls);
    assertTrue(isEmpty(directory));
  }

  @Test
  void stateThatTheCodeWouldMisreadOrLoseFailsTheCheckUnlessItIsDropped() throws Exception {
    Consumer<KeyedContext> retyped = state -> state.value("total", Serializers.string());
    Consumer<KeyedContext> renamed = state -> state.value("sum", Serializers.longs());
    for (Consumer<KeyedContext> states : List.of(retyped, renamed)) {
      assertFailed("--drop-state sum/total", check(states, Unchecked::new).get(1));
      assertTrue(check(states, Unchecked::new, "sum/total").get(1).startsWith("RESULT_PASSED"));
    }
    keySchema = "string";
    assertFailed("the keys", check(AS_BEFORE, Unchecked::new).get(1));
  }

  @Test
  void aSinksOwnCheckIsReported() throws Exception {
    assertEquals(
        "RESULT_PASSED can write", check(AS_BEFORE, () -> new Checked(context -> {})).get(2));
    Preflight refused =
        context -> {
          throw new IOException("no table for " + context.parallelism() + " writers");
        };
    assertFailed("no table for 3 writers", check(AS_BEFORE, () -> new Checked(refused)).get(2));
    assertTrue(calls.stream().noneMatch("sink opened"::equals));
  }

  @Test
  @Tag("slow")
  void aCheckThatHangsFails() throws Exception {
    patience = Duration.ofSeconds(1);
    Preflight hanging = context -> new CountDownLatch(1).await();
    assertFailed("has not ended within 1 s", check(AS_BEFORE, () -> new Checked(hanging)).get(2));
    // The interrupted check removes its store.
    long deadline = System.nanoTime() + Duration.ofSeconds(30).toNanos();
    while (!isEmpty(directory) && System.nanoTime() < deadline) {
      Thread.onSpinWait();
    }
    assertTrue(isEmpty(directory));
  }

  private static boolean isEmpty(Path directory) throws IOException {
    try (Stream<Path> left = Files.list(directory)) {
      return left.findAny().isEmpty();
    }
  }
}
