package io.cairn.trial;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.Aggregates;
import io.cairn.api.DeadLetter;
import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobBuilder;
import io.cairn.api.OperatorCode;
import io.cairn.api.Serializer;
import io.cairn.api.Serializers;
import io.cairn.api.Stream;
import io.cairn.api.Windows;
import io.cairn.api.files.TransactionalFileSink;
import io.cairn.api.generator.GeneratorSource;
import io.cairn.api.outbox.IdempotentWriter;
import io.cairn.formats.Csv;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongUnaryOperator;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Trials of jobs with stateless steps, inherited timestamps and a dead-letter sink. */
@Tag("slow")
class ShortFormTrialTest {
  private static final int SECONDS = 60;
  private static final AtomicLong SEEN = new AtomicLong();

  record Total(long start, long sum) {}

  record Order(long number, @Nullable String id) {}

  /** A mutable record that has neither equals nor toString. */
  private static final class Box {
    private static final Serializer<Box> SERIALIZER =
        Serializers.of("box", (box, out) -> out.writeLong(box.value), in -> new Box(in.readLong()));

    private long value;

    Box(long value) {
      this.value = value;
    }
  }

  private static URI below(JobArguments arguments, String name) {
    return Path.of(arguments.location("output")).resolve(name).toUri();
  }

  /** Returns one number for each second. Multiples of 7 go to the dead-letter sink. */
  private static Stream<Long> numbers(JobBuilder job, JobArguments arguments) {
    return job.deadLetters(
            "dead",
            () -> new TransactionalFileSink<>(below(arguments, "dead"), Csv.of(DeadLetter.class)))
        .source("numbers", () -> new GeneratorSource<Long>(n -> n, SECONDS, 0), Long.class)
        .validate(number -> number % 7 != 0, "is a multiple of 7")
        .withWatermarksMillis(number -> 1_000 * number, Duration.ZERO);
  }

  /** Returns a job that sums the numbers in windows, with more code before and after them. */
  private static Job sums(UnaryOperator<Stream<Long>> before, LongUnaryOperator result) {
    return (job, arguments) ->
        before
            .apply(numbers(job, arguments).map(number -> 2 * number, Long.class))
            .keyBy(number -> 0, Integer.class)
            .window(Windows.tumbling(Duration.ofSeconds(10)))
            .aggregate(
                "sums",
                Aggregates.<Long>sum(number -> number),
                (key, window, sum) ->
                    new Total(window.start().getEpochSecond(), result.applyAsLong(sum)),
                Total.class)
            .sink(
                "totals",
                () -> new TransactionalFileSink<>(below(arguments, "totals"), Csv.of(Total.class)));
  }

  private static Job sums(UnaryOperator<Stream<Long>> before) {
    return sums(before, sum -> sum);
  }

  private static long random() {
    return ThreadLocalRandom.current().nextInt();
  }

  private static void assertBlames(Job job, String reason) {
    AssertionError found = assertThrows(AssertionError.class, () -> JobTrial.of(job).check());
    assertTrue(found.getMessage().contains("likely reason: " + reason), found.getMessage());
  }

  @Test
  void aCorrectJobPassesWithItsResultsAndDeadLetters() throws Exception {
    int windows = 6;
    int multiplesOfSeven = 9;
    assertEquals(
        windows + multiplesOfSeven, JobTrial.of(sums(all -> all)).runs(2).check().records());
  }

  @Test
  void aNullComponentPassesOnChainedAndKeyedEdgesAndInState() throws Exception {
    Job job =
        (builder, arguments) ->
            builder
                .source(
                    "orders",
                    () -> new GeneratorSource<>(n -> new Order(n, null), 10, 0),
                    Order.class)
                .<Order>process("chained", () -> (order, out) -> out.emit(order), Order.class)
                .keyBy(order -> order.number() % 2, Long.class)
                .reduce("sums", (sum, next) -> new Order(sum.number() + next.number(), sum.id()))
                .sink(
                    "lines",
                    () ->
                        new TransactionalFileSink<>(arguments.location("output"), Order::toString));

    assertEquals(10, JobTrial.of(job).runs(1).check().records());
  }

  @Test
  void aMapThatDrawsRandomNumbersIsBlamed() {
    assertBlames(
        sums(all -> all.map(number -> number + random(), Long.class)),
        "step 3 between 'numbers' and 'sums' (a map or flatMap) gives different results");
  }

  @Test
  void aMapThatKeepsStateInAFieldIsBlamed() {
    Job job =
        sums(
            all ->
                all.map(
                    new Function<Long, Long>() {
                      private long count;

                      @Override
                      public Long apply(Long number) {
                        return ++count;
                      }
                    },
                    Long.class));

    assertBlames(
        job, "step 3 between 'numbers' and 'sums' (a map or flatMap) keeps state between records");
  }

  @Test
  void aMapThatKeepsStateInAStaticFieldIsBlamedWithTheField() {
    assertBlames(
        sums(all -> all.map(number -> SEEN.incrementAndGet(), Long.class)),
        "step 3 between 'numbers' and 'sums' (a map or flatMap) keeps state in the static field"
            + " ShortFormTrialTest.SEEN");
  }

  @Test
  void aFilterThatRemembersRecordsIsBlamed() {
    Job job =
        sums(
            all -> {
              Set<Long> seen = new HashSet<>();
              return all.filter(number -> seen.add(number % 10));
            });

    assertBlames(job, "step 3 between 'numbers' and 'sums' (a filter or validate) keeps state");
  }

  /** The operator before the window is correct, although it changes the records that it reads. */
  @Test
  void aWindowWithRandomResultsIsBlamedAndNotTheCodeBeforeIt() {
    Job job =
        sums(
            all ->
                all.map(Box::new, Box.SERIALIZER)
                    .<Box>process(
                        "changes",
                        () ->
                            (box, out) -> {
                              box.value++;
                              out.emit(box);
                            },
                        Box.SERIALIZER)
                    .map(box -> box.value, Long.class),
            sum -> sum + random());

    assertBlames(job, "operator 'sums' gives different results for the same records");
  }

  @Test
  void aSinkThatWritesAtOnceIsBlamedAndNotTheDeadLetterSink() {
    Job job =
        (builder, arguments) ->
            numbers(builder, arguments)
                .map(number -> "number " + number, String.class)
                .sink("lines", () -> new JobTrialTest.Hasty(Path.of(below(arguments, "lines"))));

    assertBlames(job, "sink 'lines' shows records before their checkpoint");
  }

  @Test
  void aDeadLetterSinkStillTakesRecordsThatAStoreRefuses() {
    OperatorCode sink =
        new OperatorCode.OfSink<String>(
            () -> new TransactionalFileSink<>(URI.create("file:///unused"), line -> line));

    OperatorCode proxied =
        CodeProxy.watch(sink, new CodeProxy.Watchers("dead", new KillSwitch(), List.of(), false));

    assertInstanceOf(
        IdempotentWriter.Provider.class, ((OperatorCode.OfSink<?>) proxied).code().get());
  }
}
