package io.cairn.testing;

import static io.cairn.api.Serializers.longs;
import static io.cairn.api.Serializers.records;
import static io.cairn.api.Serializers.string;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.BroadcastOperator;
import io.cairn.api.InputProgress;
import io.cairn.api.JobArguments;
import io.cairn.api.JobDefinition;
import io.cairn.api.JobDefinitionException;
import io.cairn.api.KeyedContext;
import io.cairn.api.KeyedOperator;
import io.cairn.api.KeyedPair;
import io.cairn.api.OperatorState;
import io.cairn.api.Output;
import io.cairn.api.Poll;
import io.cairn.api.Serializer;
import io.cairn.api.Serializers;
import io.cairn.api.SideOutput;
import io.cairn.api.Source;
import io.cairn.api.Stream;
import io.cairn.api.TaskContext;
import io.cairn.api.Ttl;
import io.cairn.api.ValueState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Operators that read two streams, and state that is kept for a time. */
class TwoStreamsTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final SideOutput<Event> LATE_ORDERS = new SideOutput<>("o", records(Event.class));
  private static final SideOutput<Event> LATE_RATES = new SideOutput<>("r", records(Event.class));

  /** A record of either stream: what it is about, and when it happened in minutes. */
  record Event(boolean rate, String about, long minute, String text) {
    Instant at() {
      return moment(minute);
    }
  }

  private static Instant moment(long minute) {
    return Instant.ofEpochSecond(1_000_000_020 + 60 * minute); // a full minute
  }

  private static Event order(String about, long minute, String text) {
    return new Event(false, about, minute, text);
  }

  private static Event rate(String about, long minute, String text) {
    return new Event(true, about, minute, text);
  }

  private static Stream<Event> only(Stream<Event> all, boolean rates) {
    return all.process(
            rates ? "rates" : "orders",
            1,
            () ->
                (event, out) -> {
                  if (event.rate() == rates) {
                    out.emit(event);
                  }
                },
            records(Event.class))
        .withTimestamps(Event::at);
  }

  private static Stream<String> priced(Stream<Event> event) {
    Stream<Event> all = event.withWatermarks(Event::at, MINUTE);
    return only(all, false)
        .keyBy(Event::about, string())
        .asOf(only(all, true).keyBy(Event::about, string()))
        .lateTo(LATE_ORDERS, LATE_RATES)
        .mapAll(
            "priced",
            2,
            (order, rate) -> order.text() + " " + rate.map(Event::text).orElse("?"),
            string());
  }

  @Test
  void aTableKeepsWhatARecordThatStillWaitsWillAskFor() throws Exception {
    try (var run = StreamRun.of(Serializers.longs(), TwoStreamsTest::oddWithEven)) {
      run.process(1_000L, 1_001L, 1_002L);
      run.timeReaches(Instant.ofEpochMilli(1_010));
      run.process(1_020L);
      run.endOfInput();
      assertEquals(List.of("1001 1000"), run.emitted());
    }
  }

  @Test
  void aRecordThatOnlyLooksBackIsSaidToBeAlone() throws Exception {
    try (var run = StreamRun.of(Serializers.longs(), TwoStreamsTest::withThoseBefore)) {
      run.timeReaches(Instant.ofEpochMilli(100_000));
      run.process(100_001L);
      run.endOfInput();
      assertEquals(List.of("100001 false"), run.emitted());
    }
  }

  private static Stream<String> withThoseBefore(Stream<Long> numbers) {
    var all = numbers.withWatermarksMillis(number -> number, MINUTE).keyBy(number -> "", string());
    return all.join(all, Duration.ofSeconds(-11), Duration.ofSeconds(-10))
        .mapAll("both", 1, (one, other) -> one + " " + other.isPresent(), string());
  }

  /** Each number happened at that millisecond. */
  private static Stream<String> oddWithEven(Stream<Long> numbers) {
    Stream<Long> all = numbers.withWatermarksMillis(number -> number, MINUTE);
    return withRest(all, 1)
        .asOf(withRest(all, 0))
        .map("both", 1, (odd, even) -> odd + " " + even, string());
  }

  private static Stream<Long> withRest(Stream<Long> all, int rest) {
    return all.process(
            "rest-" + rest,
            1,
            () ->
                (number, out) -> {
                  if (number % 2 == rest) {
                    out.emit(number);
                  }
                },
            Serializers.longs())
        .withTimestampsMillis(number -> number);
  }

  @Test
  void aTableAnswersAsItWasThen() throws Exception {
    try (var run =
        StreamRun.of(records(Event.class), TwoStreamsTest::priced, LATE_ORDERS, LATE_RATES)) {
      run.process(rate("usd", 0, "1.1"), order("usd", 3, "a"), order("chf", 3, "b"));
      run.checkpoint();
      run.process(rate("usd", 3, "1.2"));
      run.fail();
      run.process(rate("usd", 5, "1.3"), order("usd", 4, "c"));
      run.rescale(1);
      run.timeReaches(moment(9));
      assertEquals(List.of("a 1.2", "b ?", "c 1.2"), run.emitted().stream().sorted().toList());
      run.process(order("usd", 10, "d"), order("usd", 8, "too late"));
      run.endOfInput();
      assertTrue(run.emitted().contains("d 1.3"), "" + run.emitted());
      assertEquals(1, run.emitted(LATE_ORDERS).size());
    }
  }

  @Test
  void keysThatAreWrittenInTwoWaysAreRefused() {
    Serializer<String> other =
        Serializers.of("name", (text, out) -> out.writeUTF(text), in -> in.readUTF());
    JobDefinitionException refused =
        assertThrows(
            JobDefinitionException.class,
            () ->
                StreamRun.of(
                    records(Event.class),
                    event ->
                        event
                            .keyBy(Event::about, string())
                            .joinAll(
                                "both",
                                1,
                                only(event, true).keyBy(Event::about, other),
                                (one, two) -> "",
                                string())));
    assertTrue(refused.getMessage().contains("use the same key type"), refused.getMessage());
  }

  @Test
  void theFirstOfEachKeyPassesAndLaterOnesOnceTimeHasGoneBy() throws Exception {
    try (var run =
        StreamRun.of(
            records(Event.class),
            (Stream<Event> event) ->
                event
                    .withWatermarks(Event::at, MINUTE)
                    .keyBy(Event::about, string())
                    .deduplicate("once", 2, Duration.ofMinutes(10)))) {
      run.process(order("a", 0, "1"), order("b", 1, "2"), order("a", 9, "again"));
      run.checkpoint();
      run.process(order("a", 10, "3"));
      run.fail();
      run.rescale(3);
      run.timeReaches(moment(12));
      run.process(order("a", 19, "again"), order("b", 12, "4"), order("a", 20, "5"));
      assertEquals(
          List.of("1", "2", "3", "4", "5"),
          run.emitted().stream().map(Event::text).sorted().toList());
    }
  }

  /** Says what it knew, and remembers what comes for ten minutes. */
  private static final class Memory implements KeyedOperator<String, Event, String> {
    private final Ttl ttl;

    @SuppressWarnings("NullAway.Init") // set by open, before all else
    private ValueState<String> last;

    Memory(Ttl ttl) {
      this.ttl = ttl;
    }

    @Override
    public void open(KeyedContext context) {
      last = context.value("last", string(), ttl);
    }

    @Override
    public void process(String key, Event event, Output<String> out) throws Exception {
      out.emit(event.text() + "<" + last.getOr("-"));
      last.put(event.text());
    }
  }

  @Test
  void aStateIsThereForATimeOfTheStream() throws Exception {
    Ttl ttl = Ttl.of(Duration.ofMinutes(10));
    try (var run =
        StreamRun.of(
            records(Event.class),
            (Stream<Event> event) ->
                event
                    .withWatermarks(Event::at, Duration.ZERO)
                    .keyBy(Event::about, string())
                    .process("memory", 2, () -> new Memory(ttl), string()))) {
      run.process(order("a", 0, "1"), order("a", 1, "2"));
      run.timeReaches(moment(9));
      run.checkpoint();
      run.fail();
      run.process(order("a", 9, "3"));
      run.timeReaches(moment(18));
      run.process(order("a", 18, "4"));
      run.timeReaches(moment(28));
      run.process(order("a", 28, "5"));
      assertEquals(List.of("1<-", "2<1", "3<2", "4<3", "5<-"), run.emitted());
    }
  }

  @Test
  void aStateIsThereForATimeOfTheClock() throws Exception {
    Ttl ttl = Ttl.of(Duration.ofMinutes(10)).processingTime();
    try (var run = OperatorRun.ofKeyed(() -> new Memory(ttl), Event::about, string())) {
      run.advanceTo(1_000_000);
      run.process(order("a", 0, "1"));
      run.advanceTo(1_599_999);
      run.process(order("a", 0, "2"));
      run.checkpoint();
      run.fail();
      run.advanceTo(2_200_000);
      run.process(order("a", 0, "3"));
      assertEquals(List.of("1<-", "2<1", "3<-"), run.emitted());
    }
  }

  /** Writes behind each order what all rates were. */
  private static final class AllRates implements BroadcastOperator<Event, Event, String> {
    @SuppressWarnings("NullAway.Init") // set by open, before all else
    private OperatorState<String> known;

    @Override
    public void open(TaskContext context) {
      known = context.operatorState("known", string(), OperatorState.Redistribution.BROADCAST);
    }

    @Override
    public void process(Event order, Output<String> out) throws Exception {
      out.emit(order.text() + known.get());
    }

    @Override
    public void processBroadcast(Event rate, Output<String> out) {
      known.add(rate.text());
    }
  }

  @Test
  void whatAllInstancesAreToldEachKnowsOnceAlsoAfterARescale() throws Exception {
    try (var run =
        StreamRun.of(
            records(Event.class),
            (Stream<Event> event) ->
                only(event, false)
                    .processBroadcast("told", 3, only(event, true), AllRates::new, string()))) {
      run.process(rate("", 0, "x"), rate("", 0, "y"));
      run.process(order("", 0, "1"), order("", 0, "2"), order("", 0, "3"));
      run.checkpoint();
      run.process(rate("", 0, "z"));
      run.fail();
      run.rescale(2);
      run.process(order("", 0, "4"), order("", 0, "5"));
      run.rescale(4);
      run.process(order("", 0, "6"), order("", 0, "7"), order("", 0, "8"), order("", 0, "9"));
      assertEquals(
          List.of(
              "1[x, y]",
              "2[x, y]",
              "3[x, y]",
              "4[x, y, z]",
              "5[x, y, z]",
              "6[x, y, z]",
              "7[x, y, z]",
              "8[x, y, z]",
              "9[x, y, z]"),
          run.emitted().stream().sorted().toList());
    }
  }

  /** Says the minutes up to a number, which may grow, and waits there. */
  private static final class Minutes implements Source<Long> {
    private final AtomicLong until;
    private long next;

    Minutes(AtomicLong until) {
      this.until = until;
    }

    @Override
    public void open(TaskContext context) {}

    @Override
    public Poll poll(Output<Long> out) throws Exception {
      if (next >= until.get()) {
        return Poll.idle(Duration.ofMillis(1));
      }
      out.emit(next++);
      return Poll.more();
    }

    @Override
    public Optional<InputProgress> inputProgress() {
      return Optional.of(new InputProgress(next, 1));
    }

    @Override
    public byte[] snapshot() {
      return new byte[0];
    }
  }

  /** Counts what comes in the first stream. */
  private record Counting(AtomicLong count) implements KeyedPair<Long, Long, Long, Long> {
    @Override
    public void open(KeyedContext context) {}

    @Override
    public void process(Long key, Long minute, Output<Long> out) {
      count.incrementAndGet();
    }

    @Override
    public void processOther(Long key, Long minute, Output<Long> out) {}
  }

  @Test
  void anInputThatIsAheadWaitsForTheOtherUnlessTheJobIsDrained() throws Exception {
    AtomicLong fast = new AtomicLong(1);
    AtomicLong slow = new AtomicLong(1);
    AtomicLong count = new AtomicLong();
    JobDefinition job =
        JobDefinition.of(
            (builder, arguments) -> {
              Stream<Long> firsts =
                  builder
                      .source("fast", 1, () -> new Minutes(fast), longs())
                      .withWatermarksMillis(minute -> 60_000 * minute, Duration.ZERO);
              Stream<Long> seconds =
                  builder
                      .source("slow", 1, () -> new Minutes(slow), longs())
                      .withWatermarksMillis(minute -> 60_000 * minute, Duration.ZERO);
              firsts
                  .keyBy(minute -> 0L, longs())
                  .with(seconds.keyBy(minute -> 0L, longs()))
                  .inStep(Duration.ofMinutes(10))
                  .process("both", 1, () -> new Counting(count), longs())
                  .rebalance()
                  .sink("none", 1, () -> new ListSink<>(new ArrayList<>()));
            },
            JobArguments.none());
    try (SteppedJob running = SteppedJob.start(job)) {
      running.settle(); // now both have sent their watermarks
      fast.set(100_000);
      running.settle();
      long waiting = count.get();
      assertTrue(waiting < fast.get() / 2, waiting + " were read");
      slow.set(fast.get());
      running.settle();
      assertEquals(fast.get(), count.get());

      fast.set(200_000);
      running.settle();
      long beforeDrain = count.get();
      running.drain();
      running.settle();
      assertTrue(count.get() > beforeDrain, "a drained job must not wait for its slower input");
    }
  }
}
