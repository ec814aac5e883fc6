package io.cairn.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.generator.GeneratorSource;
import io.cairn.local.LocalJob;
import io.cairn.testing.OperatorRun;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
@Tag("slow")
class AsyncCallsTest {
  private final List<String> asked = new ArrayList<>();
  private final Map<String, CompletableFuture<String>> open = new TreeMap<>();

  /** A service that answers when the test says so. */
  private CompletionStage<String> ask(String question) {
    asked.add(question);
    CompletableFuture<String> answer = new CompletableFuture<>();
    open.put(question, answer);
    return answer;
  }

  private void answer(String question) {
    open.get(question).complete(question + "!");
  }

  private OperatorRun<String, String> run(UnaryOperator<AsyncCalls<String, String>> with)
      throws Exception {
    return OperatorRun.of(
        () ->
            with.apply(AsyncCalls.one((String question) -> ask(question)))
                .operator(Serializers.string()));
  }

  @Test
  void resultsComeAsSoonAsTheyAreThere() throws Exception {
    try (OperatorRun<String, String> run = run(calls -> calls)) {
      run.process("a", "b");
      answer("b");
      run.advanceTo(0);
      assertEquals(List.of("b!"), run.emitted());
      answer("a");
      run.endOfInput();
      assertEquals(List.of("b!", "a!"), run.emitted());
    }
  }

  @Test
  void orInTheOrderOfTheRecords() throws Exception {
    try (OperatorRun<String, String> run = run(AsyncCalls::inOrder)) {
      run.process("a", "b", "c");
      answer("b");
      run.advanceTo(0);
      assertEquals(List.of(), run.emitted());
      answer("a");
      run.advanceTo(0);
      assertEquals(List.of("a!", "b!"), run.emitted());
      answer("c");
      run.endOfInput();
      assertEquals(List.of("a!", "b!", "c!"), run.emitted());
    }
  }

  @Test
  void anAnswerMayHaveSeveralResultsOrNone() throws Exception {
    try (OperatorRun<Long, Long> run =
        OperatorRun.of(
            () ->
                AsyncCalls.several(
                        (Long n) ->
                            CompletableFuture.completedFuture(
                                LongStream.range(0, n).boxed().toList()))
                    .inOrder()
                    .operator(Serializers.longs()))) {
      run.process(0L, 2L, 1L);
      run.endOfInput();
      assertEquals(List.of(0L, 1L, 0L), run.emitted());
    }
  }

  @Test
  void noMoreCallsAreUnderWayThanAllowed() throws Exception {
    try (OperatorRun<String, String> run = run(calls -> calls.atMost(2))) {
      run.process("a", "b", "c");
      assertEquals(List.of("a", "b"), asked);
      answer("a");
      run.advanceTo(0);
      assertEquals(List.of("a", "b", "c"), asked);
    }
  }

  @Test
  void aCallThatFailsFailsTheTaskWithItsCause() throws Exception {
    try (OperatorRun<String, String> run = run(calls -> calls)) {
      run.process("a");
      open.get("a").completeExceptionally(new IOException("the service is down"));
      IOException failure = assertThrows(IOException.class, () -> run.advanceTo(0));
      assertEquals("the service is down", failure.getMessage());
    }
  }

  @Test
  void orHasAnotherResult() throws Exception {
    try (OperatorRun<String, String> run =
        run(calls -> calls.orElse((question, failure) -> question + failure.getMessage()))) {
      run.process("a");
      open.get("a").completeExceptionally(new IOException("?"));
      run.endOfInput();
      assertEquals(List.of("a?"), run.emitted());
    }
  }

  @Test
  void aCallMayTakeOnlySoLong() throws Exception {
    try (OperatorRun<String, String> run = run(calls -> calls.within(Duration.ofMillis(1)))) {
      TimeoutException late =
          assertThrows(
              TimeoutException.class,
              () -> {
                run.process("a");
                run.endOfInput();
              });
      assertEquals("a call was not answered within 1 ms", late.getMessage());
    }
  }

  @Test
  void whatACheckpointHasUnderWayIsAskedForAgain() throws Exception {
    try (OperatorRun<String, String> run = run(AsyncCalls::inOrder)) {
      run.process("a", "b", "c");
      answer("a");
      run.checkpoint();
      answer("b");
      run.advanceTo(0);
      run.fail();
      assertEquals(List.of("a", "b", "c", "a", "b", "c"), asked);
      open.keySet().forEach(this::answer);
      run.endOfInput();
      assertEquals(List.of("a!", "b!", "c!"), run.emitted());
    }
  }

  @Test
  void atAnotherParallelismEachRecordIsAskedForByOneTask() throws Exception {
    List<String> questions = LongStream.range(0, 50).mapToObj(n -> "q" + n).toList();
    KeyBy<String, String> itself = new KeyBy<>(question -> question, Serializers.string());
    for (Optional<KeyBy<String, ?>> keyBy :
        List.<Optional<KeyBy<String, ?>>>of(Optional.empty(), Optional.of(itself))) {
      asked.clear();
      try (OperatorRun<String, String> run =
          OperatorRun.of(
              () ->
                  new AsyncOperator<>(
                      AsyncCalls.one((String question) -> ask(question)),
                      Serializers.string(),
                      keyBy))) {
        run.process(questions.toArray(String[]::new));
        run.rescale(3);
        assertEquals(100, asked.size());
        assertEquals(Set.copyOf(questions), Set.copyOf(asked.subList(50, 100)));
        open.keySet().forEach(this::answer);
        run.endOfInput();
        assertEquals(50, Set.copyOf(run.emitted()).size());
      }
    }
  }

  /** Takes what a run has emitted. */
  private record Into(ConcurrentLinkedQueue<Long> seen) implements Sink<Long> {
    @Override
    public void open(TaskContext context) {}

    @Override
    public void restore(List<byte[]> prepared) {}

    @Override
    public void write(Long record) {
      seen.add(record);
    }

    @Override
    public Optional<byte[]> prepare(long checkpointId) {
      return Optional.empty();
    }

    @Override
    public void commit(byte[] transaction) {}
  }

  @Test
  void aSlowServiceHoldsTheInputBackAndNotTheCheckpoints() throws Exception {
    long records = 300;
    AtomicInteger now = new AtomicInteger();
    AtomicInteger most = new AtomicInteger();
    ConcurrentLinkedQueue<Long> seen = new ConcurrentLinkedQueue<>();
    LocalJob.run(
        (job, arguments) ->
            job.source(
                    "numbers",
                    1,
                    () -> new GeneratorSource<Long>(n -> n, records, 0),
                    Serializers.longs())
                .keyBy(n -> n % 7, Serializers.longs())
                .processAsync(
                    "slow",
                    1,
                    () ->
                        AsyncCalls.one(
                                (Long n) -> {
                                  most.accumulateAndGet(now.incrementAndGet(), Math::max);
                                  return CompletableFuture.supplyAsync(
                                      () -> {
                                        now.decrementAndGet();
                                        return n;
                                      },
                                      CompletableFuture.delayedExecutor(
                                          100, TimeUnit.MILLISECONDS));
                                })
                            .atMost(10)
                            .inOrder(),
                    Serializers.longs())
                .sink("seen", 1, () -> new Into(seen)),
        Map.of());
    assertEquals(LongStream.range(0, records).boxed().toList(), List.copyOf(seen));
    assertTrue(most.get() <= 10, most + " calls at a time");
  }

  /** Emits one record, and ends when its result has come out. */
  private record UntilSeen(Set<Long> said, ConcurrentLinkedQueue<Long> seen)
      implements Source<Long> {
    @Override
    public void open(TaskContext context) {}

    @Override
    public Poll poll(Output<Long> out) throws Exception {
      if (said.add(1L)) {
        out.emit(1L);
      }
      return seen.isEmpty() ? Poll.idle(Duration.ofMillis(5)) : Poll.end();
    }

    @Override
    public byte[] snapshot() {
      return new byte[0];
    }
  }

  @Test
  void aResultIsEmittedThoughNoOtherRecordComes() throws Exception {
    ConcurrentLinkedQueue<Long> seen = new ConcurrentLinkedQueue<>();
    LocalJob.run(
        (job, arguments) ->
            job.source("one", 1, () -> new UntilSeen(new HashSet<>(), seen), Serializers.longs())
                .processAsync(
                    "asked",
                    1,
                    () ->
                        AsyncCalls.one(
                            (Long n) ->
                                CompletableFuture.supplyAsync(
                                    () -> n + 1,
                                    CompletableFuture.delayedExecutor(300, TimeUnit.MILLISECONDS))),
                    Serializers.longs())
                .sink("seen", 1, () -> new Into(seen)),
        Map.of());
    assertEquals("2", seen.stream().map(String::valueOf).collect(Collectors.joining(",")));
  }
}
