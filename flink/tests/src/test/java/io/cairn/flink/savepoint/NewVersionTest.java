package io.cairn.flink.savepoint;

import static io.cairn.flink.savepoint.RoundTripTest.END;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.local.LocalJobException;
import io.cairn.local.LocalSavepoint;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.apache.flink.api.common.state.ValueState;
import org.apache.flink.api.common.state.ValueStateDescriptor;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.streaming.api.datastream.DataStream;
import org.apache.flink.streaming.api.datastream.SingleOutputStreamOperator;
import org.apache.flink.streaming.api.functions.KeyedProcessFunction;
import org.apache.flink.util.Collector;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Starts a changed program from a savepoint of Cairn. It must be refused, or have the output that
 * the same change has on Flink.
 */
@Tag("full")
final class NewVersionTest {
  private static final String ALLOW = "execution.state-recovery.ignore-unclaimed-state";
  private static final long CHANGED_AT = 500;

  private static OnFlink flink;

  @TempDir Path directory;

  private Trip trip;

  @BeforeAll
  static void startFlink() throws Exception {
    flink = new OnFlink();
  }

  @AfterAll
  static void stopFlink() throws Exception {
    flink.close();
  }

  /** Ends a chain with an operator whose uid gives the chain its id on Cairn. */
  private static DataStream<String> anchored(DataStream<String> lines) {
    return lines.map(line -> line, Types.STRING).uid("anchor");
  }

  @Test
  void keyedStateOfAnOperatorThatHasLostItsIdIsRefusedUnlessItMayBeDropped() throws Exception {
    Trip.Steps before = numbers -> anchored(Medley.totals(numbers));
    // An operator without a uid gets another id if its input changes.
    Trip.Steps after = numbers -> anchored(Medley.totals(numbers.filter(number -> true)));
    assertRefusedUnlessAllowed(before, after);
  }

  @Test
  void operatorStateOfARemovedOperatorIsRefusedUnlessItMayBeDropped() throws Exception {
    Trip.Steps before = numbers -> Medley.held(numbers, false);
    Trip.Steps after = numbers -> numbers.map(Object::toString, Types.STRING);
    assertRefusedUnlessAllowed(before, after);
  }

  @Test
  void anotherKeyFunctionIsRefusedUnlessTheChangeIsAccepted() throws Exception {
    Trip.Steps before = numbers -> sums(numbers).uid("sums");
    Trip.Steps after =
        numbers ->
            numbers
                .keyBy(number -> number % 5, Types.LONG)
                .process(new Counting(), Types.STRING)
                .uid("sums");
    LocalSavepoint saved = stoppedOnCairn(before);
    Trip.Leg changed = trip.leg(3, END).with(after);

    assertRefused(changed, saved, "its key function gives other results");
    try (OnCairn cairn = OnCairn.start(changed.with("cairn.allow-changed-state", "true"), saved)) {
      assertEquals(onFlink(before, after), cairn.finish());
    }
  }

  private void assertRefusedUnlessAllowed(Trip.Steps before, Trip.Steps after) throws Exception {
    LocalSavepoint saved = stoppedOnCairn(before);
    Trip.Leg changed = trip.leg(3, END).with(after);
    assertRefused(changed, saved, "no operator of the job claims the state of");
    try (OnCairn cairn = OnCairn.start(changed.with(ALLOW, "true"), saved)) {
      assertEquals(onFlink(before, after), cairn.finish());
    }
  }

  @Test
  void aKeyedOperatorWithoutStateMayLoseItsId() throws Exception {
    Trip.Steps before = NewVersionTest::statelessByKey;
    Trip.Steps after = numbers -> statelessByKey(numbers.filter(number -> true));
    LocalSavepoint saved = stoppedOnCairn(before);
    try (OnCairn cairn = OnCairn.start(trip.leg(3, END).with(after), saved)) {
      assertEquals(onFlink(before, after), cairn.finish());
    }
  }

  private static DataStream<String> statelessByKey(DataStream<Long> numbers) {
    return anchored(
        numbers.keyBy(number -> number, Types.LONG).map(Object::toString, Types.STRING));
  }

  @Test
  void operatorStateFollowsItsOperatorIntoAnotherChain() throws Exception {
    assertRestored(
        numbers -> Medley.held(numbers, true),
        numbers -> Medley.held(numbers, true).startNewChain(),
        3);
  }

  @Test
  void operatorStateFollowsItsOperatorOutOfAChainThatVanishes() throws Exception {
    assertRestored(
        numbers -> Medley.held(numbers, true).startNewChain(),
        numbers -> Medley.held(numbers, true),
        2);
  }

  @Test
  void keyedStateFollowsAUidHashThroughARescale() throws Exception {
    String oldId = Savepoints.idOf("old").toHexString();
    assertRestored(
        numbers -> sums(numbers).uid("old"),
        numbers -> sums(numbers).uid("new").setUidHash(oldId),
        3);
  }

  @Test
  void aChainWithoutStateMayGetAnotherName() throws Exception {
    assertRestored(
        numbers ->
            sums(numbers)
                .uid("sums")
                .rebalance()
                .map(line -> line, Types.STRING)
                .name("format")
                .disableChaining(),
        numbers ->
            sums(numbers)
                .uid("sums")
                .rebalance()
                .map(line -> line, Types.STRING)
                .name("render")
                .disableChaining(),
        1);
  }

  @Test
  void stateInAChainThatVanishesIsRefusedUnlessItMayBeDropped() throws Exception {
    assertRefusedUnlessAllowed(
        numbers -> sums(numbers).uid("old"), numbers -> sums(numbers).uid("new"));
  }

  /** Counts the numbers of each key, which gives the same lines in any order. */
  private static SingleOutputStreamOperator<String> sums(DataStream<Long> numbers) {
    return numbers.keyBy(number -> number % 7, Types.LONG).process(new Counting(), Types.STRING);
  }

  private static final class Counting extends KeyedProcessFunction<Long, Long, String> {
    private static final long serialVersionUID = 1;

    @Override
    public void processElement(Long number, Context context, Collector<String> out)
        throws IOException {
      ValueState<Long> count =
          getRuntimeContext().getState(new ValueStateDescriptor<>("count", Types.LONG));
      count.update(count.value() == null ? 1 : count.value() + 1);
      out.collect(context.getCurrentKey() + " " + count.value());
    }
  }

  private void assertRestored(Trip.Steps before, Trip.Steps after, int parallelism)
      throws Exception {
    LocalSavepoint saved = stoppedOnCairn(before);
    try (OnCairn cairn = OnCairn.start(trip.leg(parallelism, END).with(after), saved)) {
      cairn.readTo(CHANGED_AT);
      cairn.job().checkpoint();
      cairn.kill();
      assertEquals(onFlink(before, after), cairn.finish());
    }
  }

  @Test
  void aJobCannotBothContinueOnCairnAndStartFromAnotherSavepointOfFlink() throws Exception {
    LocalSavepoint saved = stoppedOnCairn(numbers -> Medley.held(numbers, true));
    Path other = OnCairn.export(saved, trip.path("export"));
    assertRefused(trip.leg(2, END).from(other), saved, "but it continues a job of Cairn");
  }

  private LocalSavepoint stoppedOnCairn(Trip.Steps steps) throws Exception {
    trip = new Trip(directory.resolve("trip"), END, steps);
    try (OnCairn cairn = OnCairn.start(trip.leg(2, CHANGED_AT))) {
      cairn.readTo(CHANGED_AT);
      return cairn.stop();
    }
  }

  private static void assertRefused(Trip.Leg leg, LocalSavepoint saved, String reason)
      throws Exception {
    try (OnCairn cairn = OnCairn.start(leg, saved)) {
      Throwable failure = assertThrows(LocalJobException.class, () -> cairn.readTo(CHANGED_AT));
      assertTrue(failure.getMessage().contains(reason), failure::toString);
    }
  }

  private List<String> onFlink(Trip.Steps before, Trip.Steps after) throws Exception {
    Trip own = new Trip(directory.resolve("flink"), END, before);
    Path savepoint = flink.start(own.leg(2, CHANGED_AT)).readTo(CHANGED_AT).stop();
    return flink.finish(own.leg(3, END).with(after).with(ALLOW, "true").from(savepoint));
  }
}
