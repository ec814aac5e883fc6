package io.cairn.trial;

import static io.cairn.trial.TrialJobs.RECORDS;
import static io.cairn.trial.TrialJobs.around;
import static io.cairn.trial.TrialJobs.assertBlames;
import static io.cairn.trial.TrialJobs.keyed;
import static io.cairn.trial.TrialJobs.numbers;
import static io.cairn.trial.TrialJobs.withoutKills;
import static io.cairn.trial.TrialJobs.writing;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.api.Job;
import io.cairn.api.Operator;
import io.cairn.api.OperatorState;
import io.cairn.api.OperatorState.Redistribution;
import io.cairn.api.Output;
import io.cairn.api.Serializer;
import io.cairn.api.Serializers;
import io.cairn.api.TaskContext;
import io.cairn.api.ValueState;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A trial finds serializers that lose data, and records that change without being copied. */
@Tag("slow")
class SerializerTrialTest {
  private static final String OF_STATE = "the serializer of state 'kept' of operator 'suspect'";

  record Account(long sum, long largest) {}

  private static final Serializer<Account> WITHOUT_LARGEST =
      Serializers.of(
          "sum", (a, out) -> out.writeLong(a.sum()), in -> new Account(in.readLong(), 0));

  /** A mutable class without equals. Its serializer writes only the sum. */
  private static final class Tally {
    private static final Serializer<Tally> SERIALIZER =
        Serializers.of(
            "tally", (t, out) -> out.writeLong(t.sum), in -> new Tally(in.readLong(), 0));

    private long sum;
    private long count;

    Tally(long sum, long count) {
      this.sum = sum;
      this.count = count;
    }

    Tally add(long number) {
      sum += number;
      count++;
      return this;
    }
  }

  private static <V> Job keeping(
      Serializer<V> serializer, V first, BiFunction<V, Long, V> next, Function<V, Object> shown) {
    return around(
        keyed(
            context -> {
              ValueState<V> kept = context.value("kept", serializer);
              return (key, number) -> {
                V value = next.apply(kept.getOr(first), number);
                kept.put(value);
                return number + ": " + shown.apply(value);
              };
            }));
  }

  @Test
  void aDroppedComponentOfStateIsNamed() {
    assertBlames(
        withoutKills(
            keeping(
                WITHOUT_LARGEST,
                new Account(0, 0),
                (old, number) -> new Account(old.sum() + number, Math.max(old.largest(), number)),
                account -> account)),
        OF_STATE,
        "Account.largest was");
  }

  @Test
  @Tag("full")
  void lostPrecisionIsNamed() {
    Serializer<Double> floats =
        Serializers.of(
            "float", (v, out) -> out.writeFloat(v.floatValue()), in -> (double) in.readFloat());
    assertBlames(
        withoutKills(keeping(floats, 0.0, (sum, n) -> sum + n / 10.0, sum -> sum)), OF_STATE);
  }

  private static Job tallies(Function<Tally, Object> shown) {
    return keeping(
        Tally.SERIALIZER, new Tally(0, 0), (old, n) -> new Tally(old.sum, old.count).add(n), shown);
  }

  @Test
  void aDroppedFieldOfAClassWithoutEqualsIsNamed() {
    assertBlames(withoutKills(tallies(tally -> tally.count)), OF_STATE, "Tally.count was '1'");
  }

  @Test
  void aDroppedFieldThatTheOutputDoesNotNeedPasses() throws Exception {
    assertEquals(RECORDS, withoutKills(tallies(tally -> tally.sum)).check().records());
  }

  @Test
  @Tag("full")
  void aDroppedFieldOfOperatorStateIsNamedAlthoughOnlyARestartShowsIt() {
    Job job =
        around(
            keyed(
                context -> {
                  OperatorState<Tally> kept =
                      context.operatorState("kept", Tally.SERIALIZER, Redistribution.SPLIT);
                  if (kept.get().isEmpty()) {
                    kept.add(new Tally(0, 0));
                  }
                  return (key, number) -> number + ": " + kept.get().get(0).add(number).count;
                }));
    assertBlames(JobTrial.of(job), OF_STATE, "Tally.count");
  }

  private static <K> Job keyedBy(Function<Long, K> key, Serializer<K> serializer) {
    return writing(
        job ->
            numbers(job, "numbers", 1)
                .keyBy(key, serializer)
                .reduce("sums", Long::sum)
                .map(sum -> "sum " + sum, String.class));
  }

  @Test
  void aSerializerThatMergesKeysIsNamed() {
    String reason = "the serializer of the keys of operator 'sums'";
    assertBlames(withoutKills(keyedBy(n -> new Account(n % 2, n % 3), WITHOUT_LARGEST)), reason);
    assertBlames(withoutKills(keyedBy(n -> new Tally(n % 2, n % 3), Tally.SERIALIZER)), reason);
  }

  private static <T> Job sending(Function<Long, T> record, Serializer<T> serializer, int readers) {
    return writing(
        job ->
            numbers(job, "numbers", 1)
                .<T>process("sender", 1, () -> (n, out) -> out.emit(record.apply(n)), serializer)
                .<String>process(
                    "reader", readers, () -> (t, out) -> out.emit("" + t), String.class));
  }

  @Test
  void aSerializerOfRecordsThatReadsTooFewBytesIsNamed() {
    Serializer<Long> half =
        Serializers.of("half", (n, out) -> out.writeLong(n), in -> (long) in.readInt());
    assertBlames(
        withoutKills(sending(number -> number, half, 2)),
        "the serializer of the records from 'sender' to 'reader'",
        "it writes 8 bytes, but reads only 4");
  }

  @Test
  @Tag("full")
  void aFaultySerializerThatTheJobNeverCallsPasses() throws Exception {
    Job job = sending(number -> new Account(number, 1), WITHOUT_LARGEST, 1);
    assertEquals(RECORDS, withoutKills(job).check().records());
  }

  record Basket(List<Long> items) {}

  /** Returns a job whose packer reuses a list, and whose last operator keeps the first basket. */
  private static Job reusing(boolean neverChange) {
    Supplier<Operator<Long, Basket>> packer =
        () -> {
          List<Long> items = new ArrayList<>(List.of(0L));
          return (number, out) -> {
            items.set(0, number);
            out.emit(new Basket(items));
          };
        };
    return writing(
        job ->
            numbers(
                    (neverChange ? job.recordsNeverChange() : job).keepParallelism("first"),
                    "numbers",
                    1)
                .process("packer", 1, packer, Basket.class)
                .<Basket>process("relay", 1, () -> (basket, out) -> out.emit(basket), Basket.class)
                .process("first", 1, First::new, String.class));
  }

  private static final class First implements Operator<Basket, String> {
    private OperatorState<Basket> first;

    @Override
    public void open(TaskContext context) {
      first = context.operatorState("first", Basket.class, Redistribution.SPLIT);
    }

    @Override
    public void process(Basket basket, Output<String> out) throws Exception {
      if (first.get().isEmpty()) {
        first.add(basket);
      }
      out.emit(basket + " after " + first.get());
    }
  }

  @Test
  void aRecordThatChangesAfterItWasEmittedIsBlamedOnItsSender() throws Exception {
    assertBlames(
        withoutKills(reusing(true)),
        "operator 'packer' changes a record after emitting it",
        "make a new object for each record, or remove that call");
    assertEquals(RECORDS, withoutKills(reusing(false)).check().records());
  }
}
