package io.cairn.cli.state;

import com.google.protobuf.Api;
import com.google.protobuf.Method;
import com.google.protobuf.Syntax;
import io.cairn.api.Aggregates;
import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobBuilder;
import io.cairn.api.KeyedContext;
import io.cairn.api.KeyedOperator;
import io.cairn.api.KeyedStream;
import io.cairn.api.ListState;
import io.cairn.api.MapState;
import io.cairn.api.Output;
import io.cairn.api.Poll;
import io.cairn.api.Serializer;
import io.cairn.api.Serializers;
import io.cairn.api.Sink;
import io.cairn.api.Source;
import io.cairn.api.Stream;
import io.cairn.api.TaskContext;
import io.cairn.api.Timer;
import io.cairn.api.Timers;
import io.cairn.api.Ttl;
import io.cairn.api.ValueState;
import io.cairn.api.Watermarks;
import io.cairn.api.Window;
import io.cairn.api.Windows;
import java.io.ByteArrayOutputStream;
import java.io.DataOutput;
import java.io.DataOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A job with each kind of state and each supported type. Its output depends on every stored byte,
 * so two runs have the same output only if they had the same state.
 */
public final class EveryStateJob implements Job {
  static final List<Class<?>> KEY_TYPES =
      List.of(
          String.class,
          Long.class,
          RandomValues.Place.class,
          UUID.class,
          Instant.class,
          RandomValues.Colour.class,
          LocalDate.class,
          Integer.class);
  static final long BEGIN_MILLIS = 1_700_000_000_000L;

  private static final long RECORD_MILLIS = 100;
  private static final Duration LONG = Duration.ofSeconds(40);
  private static final Serializer<Money> MONEY =
      Serializers.of(
          "money/1",
          (money, out) -> {
            out.writeUTF(money.currency);
            out.writeLong(money.cents);
          },
          in -> new Money(in.readUTF(), in.readLong()));

  /** The source emits the numbers below this one. */
  final AtomicLong available = new AtomicLong();

  final List<String> output = new ArrayList<>();

  /** A class that only its own serializer can write. */
  static final class Money {
    private final String currency;
    private final long cents;

    Money(String currency, long cents) {
      this.currency = currency;
      this.cents = cents;
    }
  }

  @Override
  public void define(JobBuilder job, JobArguments arguments) {
    long seed = Long.parseLong(arguments.asMap().getOrDefault("seed", "0"));
    Stream<Long> numbers =
        job.parallelism(2)
            .source("numbers", 1, () -> new Numbers(available), Long.class)
            .withWatermarksMillis(
                number -> BEGIN_MILLIS + number * RECORD_MILLIS,
                Watermarks.boundedOutOfOrderness(Duration.ZERO).waitWhenIdle());
    KeyedStream<Long, Long> keyed = numbers.keyBy(number -> number % 5, Long.class);
    List<Stream<String>> results =
        List.of(
            kinds(numbers, KEY_TYPES.get(Math.floorMod(seed, KEY_TYPES.size())), seed),
            keyed
                .window(Windows.tumbling(Duration.ofSeconds(7)))
                .aggregate(
                    "tumbling",
                    Aggregates.all(
                        Aggregates.count(),
                        Aggregates.sumDecimal((Long number) -> BigDecimal.valueOf(number, 2)),
                        Aggregates.max((Long number) -> "n" + number, String.class)),
                    EveryStateJob::describe,
                    String.class),
            keyed
                .window(Windows.sliding(LONG, Duration.ofMillis(500)))
                .aggregate(
                    "sliding", Aggregates.sum(n -> n), EveryStateJob::describe, String.class),
            keyed
                .window(Windows.session(LONG))
                .aggregate(
                    "session", Aggregates.average(n -> n), EveryStateJob::describe, String.class),
            numbers
                .keyBy(number -> number % 170, Long.class)
                .deduplicate("unique", LONG)
                .map(number -> "unique " + number, String.class),
            keyed
                .join(
                    numbers.keyBy(n -> n / 3 % 5, Long.class), Duration.ZERO, Duration.ofSeconds(2))
                .map("joined", (left, right) -> left + " with " + right, String.class));
    results.stream().reduce(Stream::union).orElseThrow().sink("lines", 1, () -> new Lines(output));
  }

  private static String describe(Long key, Window window, Object result) {
    return key + " " + window + " " + result;
  }

  private static <K> Stream<String> kinds(Stream<Long> numbers, Class<K> keys, long seed) {
    return numbers
        .keyBy(number -> new RandomValues(new Random(seed + number % 12 * 7919)).of(keys), keys)
        .process("kinds", () -> new Kinds<K>(seed), String.class);
  }

  /** Reads all its states for each record, and then writes some of them. */
  private static final class Kinds<K> implements KeyedOperator<K, Long, String> {
    private final long seed;
    private final List<Reader> readers = new ArrayList<>();
    private final List<Consumer<Random>> writers = new ArrayList<>();
    private long nowMillis;

    private interface Reader {
      void read(DataOutput out) throws IOException;
    }

    Kinds(long seed) {
      this.seed = seed;
    }

    @Override
    public void open(KeyedContext context) {
      for (Class<?> type : RandomValues.SCALARS) {
        value(context, type.getSimpleName().toLowerCase(Locale.ROOT).replace("[]", "s"), type);
      }
      value(context, "key", RandomValues.Sparse.class);
      all(
          context,
          "record",
          Serializers.of(RandomValues.Everything.class),
          random -> new RandomValues(random).of(RandomValues.Everything.class));
      all(context, "money", MONEY, random -> new Money("EUR", random.nextInt(1_000)));
      all(context, "message", Serializers.messages(Api.class), Kinds::message);
      all(
          context,
          "pairs",
          Serializers.listOf(Serializers.pairOf(Serializers.string(), MONEY)),
          random -> List.of(Map.entry("a", new Money("CHF", random.nextInt()))));
      Timers eventTimers = context.eventTimers();
      Timers timers = context.timers();
      writers.add(random -> eventTimers.set(later(random)));
      writers.add(random -> timers.set(later(random)));
      for (Timer timer : List.of(context.timer("clock"), context.eventTimer("event"))) {
        writers.add(random -> timer.set(later(random)));
        writers.add(random -> timer.clear());
        readers.add(out -> out.writeLong(timer.atMillis().orElse(0)));
      }
    }

    private long later(Random random) {
      return nowMillis + 1 + random.nextInt((int) LONG.toMillis());
    }

    private static Api message(Random random) {
      return Api.newBuilder()
          .setName(new RandomValues(random).of(String.class))
          .setSyntax(random.nextBoolean() ? Syntax.SYNTAX_PROTO2 : Syntax.SYNTAX_PROTO3)
          .addMethods(Method.newBuilder().setRequestStreaming(random.nextBoolean()))
          .build();
    }

    private <T> void value(KeyedContext context, String name, Class<T> type) {
      Serializer<T> form = Serializers.of(type);
      use(context.value(name, form), form, random -> new RandomValues(random).of(type));
    }

    private <T> void use(ValueState<T> state, Serializer<T> form, Function<Random, T> draw) {
      writers.add(random -> state.put(draw.apply(random)));
      readers.add(out -> write(Optional.ofNullable(state.get()).stream().toList(), form, out));
    }

    private <M, T> void use(
        MapState<M, T> state, Class<M> keys, Serializer<T> form, Function<Random, T> draw) {
      writers.add(random -> state.put(new RandomValues(random).of(keys), draw.apply(random)));
      readers.add(
          out -> {
            Map<M, T> entries = new LinkedHashMap<>();
            state.forEach(entries::put);
            write(entries.keySet(), Serializers.of(keys), out);
            write(entries.values(), form, out);
          });
    }

    /** Declares a state of each kind for one type. */
    private <T> void all(
        KeyedContext context, String name, Serializer<T> form, Function<Random, T> draw) {
      use(context.value(name, form), form, draw);
      use(context.value(name + "-ttl", form, Ttl.of(Duration.ofSeconds(12))), form, draw);
      Class<RandomValues.Place> places = RandomValues.Place.class;
      use(context.map(name + "-map", Serializers.of(places), form), places, form, draw);
      use(
          context.map(name + "-ttl-map", Serializers.string(), form, Ttl.of(LONG)),
          String.class,
          form,
          draw);
      ListState<T> list = context.list(name + "-list", form);
      writers.add(random -> list.add(draw.apply(random)));
      readers.add(out -> write(list.get(), form, out));
    }

    private static <T> void write(Collection<T> values, Serializer<T> form, DataOutput out)
        throws IOException {
      out.writeInt(values.size());
      for (T value : values) {
        form.write(value, out);
      }
    }

    @Override
    public void process(K key, Long number, Output<String> out) throws Exception {
      ByteArrayOutputStream bytes = new ByteArrayOutputStream();
      for (Reader reader : readers) {
        reader.read(new DataOutputStream(bytes));
      }
      out.emit("state at " + number + ": " + Arrays.hashCode(bytes.toByteArray()));
      nowMillis = BEGIN_MILLIS + number * RECORD_MILLIS;
      Random random = new Random(seed * 31 + number * 1_000_003);
      for (int i = 0; i < 6; i++) {
        writers.get(random.nextInt(writers.size())).accept(random);
      }
    }

    @Override
    public void onTimer(K key, long atMillis, Output<String> out) throws Exception {
      out.emit("timer of " + key + " at " + atMillis);
    }

    @Override
    public void onTimer(K key, String timer, long atMillis, Output<String> out) throws Exception {
      out.emit("timer " + timer + " of " + key + " at " + atMillis);
    }
  }

  private static final class Numbers implements Source<Long> {
    private final AtomicLong available;
    private long next;

    Numbers(AtomicLong available) {
      this.available = available;
    }

    @Override
    public void open(TaskContext context) {
      next = context.restored().map(bytes -> ByteBuffer.wrap(bytes).getLong()).orElse(0L);
    }

    @Override
    public Poll poll(Output<Long> out) throws Exception {
      if (next >= available.get()) {
        return Poll.idle(Duration.ofMillis(1));
      }
      out.emit(next++);
      return Poll.more();
    }

    @Override
    public byte[] snapshot() {
      return ByteBuffer.allocate(Long.BYTES).putLong(next).array();
    }
  }

  private record Lines(List<String> lines) implements Sink<String> {
    @Override
    public void open(TaskContext context) {}

    @Override
    public void restore(List<byte[]> prepared) {}

    @Override
    public void write(String line) {
      lines.add(line);
    }

    @Override
    public Optional<byte[]> prepare(long checkpointId) {
      return Optional.empty();
    }

    @Override
    public void commit(byte[] transaction) {}
  }
}
