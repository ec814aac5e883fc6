package io.cairn.coordinator.replication.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.error.RaftError;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.replication.RuleFailedException;
import io.cairn.coordinator.replication.Term;
import io.cairn.coordinator.state.Samples;
import io.cairn.coordinator.state.Step;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.event.MemberEvent;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.Outcome;
import io.cairn.coordinator.state.value.JobId;
import java.util.ArrayDeque;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.BiPredicate;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The proposer with its rehearsal, over a log whose entries the test commits one by one. */
class RehearsalTest {
  private static final Term TERM = new Term(3);
  private static final Event FIRST = submit("first");
  private static final Event SECOND = submit("second");
  private static final Event REPORT = Samples.committed(7, 1, 0, 1);

  private BiPredicate<ClusterState, Event> bug =
      (state, event) -> event.equals(SECOND) && state.jobNamed("first") != null;
  private final Rules rules = new PlantedBug((state, event) -> bug.test(state, event));
  private final Rehearsal rehearsal = new Rehearsal(rules, Rehearsal::isRare);
  private final ArrayDeque<Entry> log = new ArrayDeque<>();
  private long nanos;
  private final Proposer proposer =
      new Proposer(
          (data, entry) -> log.add(entry),
          Runnable::run,
          (what, cause) -> {
            throw new AssertionError(what, cause);
          },
          () -> nanos,
          () -> 1,
          rehearsal);
  private ClusterState state = ClusterState.empty();

  private static Event submit(String name) {
    return new JobEvent.SubmitJob(name, Samples.sourceOnly(name));
  }

  @BeforeEach
  void lead() {
    proposer.begin(TERM, List.of(new MemberEvent.Bootstrap("k")));
    assertTrue(proposer.appendNow());
    commitAll();
    assertTrue(proposer.ready(TERM));
  }

  private void commitAll() {
    for (Entry entry = log.poll(); entry != null; entry = log.poll()) {
      Step step = rules.apply(state, entry.batch());
      state = step.next();
      proposer.reached(entry, state);
      entry.applied(step.outcomes());
    }
  }

  private CompletableFuture<List<Outcome>> append(Event... events) {
    CompletableFuture<List<Outcome>> answer = proposer.propose(TERM, List.of(events));
    assertTrue(proposer.appendNow());
    return answer;
  }

  private static Throwable assertRefused(CompletableFuture<List<Outcome>> answer) {
    assertTrue(answer.isDone());
    Throwable cause = assertThrows(ExecutionException.class, answer::get).getCause();
    return assertInstanceOf(RuleFailedException.class, cause);
  }

  @Test
  void aCommandThatWouldThrowIsRefusedAndItsSenderIsToldWhy() {
    var unused = append(FIRST);
    commitAll();

    String detail = String.valueOf(assertRefused(append(SECOND)).getMessage());

    assertTrue(log.isEmpty());
    assertTrue(detail.contains("SubmitJob fail with IllegalStateException"), detail);
  }

  @Test
  void aCommandMeetsTheEntriesInFlight() {
    CompletableFuture<List<Outcome>> first = append(FIRST);

    assertRefused(append(SECOND));

    commitAll();
    assertTrue(first.join().get(0).isAccepted());
  }

  @Test
  void anEntryThatNeverReachedTheLogIsNotMet() {
    var unused = append(FIRST);
    unused = append(submit("between"));
    unused = append(submit("after"));
    log.remove().run(new Status(RaftError.EBUSY, "full"));
    nanos += 1_000_000_000;

    CompletableFuture<List<Outcome>> second = append(SECOND);

    commitAll();
    assertTrue(second.join().get(0).isAccepted());
  }

  @Test
  void theOtherProposalsOfItsEntryGoOn() {
    CompletableFuture<List<Outcome>> first = proposer.propose(TERM, List.of(FIRST));
    CompletableFuture<List<Outcome>> second = proposer.propose(TERM, List.of(SECOND));
    CompletableFuture<List<Outcome>> report = append(REPORT);

    assertRefused(second);
    assertEquals(List.of(FIRST, REPORT), log.element().batch().events());
    commitAll();
    assertTrue(first.join().get(0).isAccepted());
    assertFalse(report.join().get(0).isAccepted());
  }

  @Test
  void aCommandMeetsTheClockOfItsEntryWhichIsNotLostWithIt() {
    bug = (now, event) -> event.equals(FIRST) && now.elapsedMillis() >= 5_000;
    nanos += 5_000_000_000L;

    assertRefused(append(FIRST));

    var unused = append(SECOND);
    assertEquals(5_000, log.element().batch().elapsedMillis());
  }

  @Test
  void aRescaleIsRefusedWithTheEventsThatAreProposedWithIt() {
    bug = (now, event) -> event instanceof JobEvent.RescaleJob;
    Event rescale = new JobEvent.RescaleJob("r", new JobId(1), 2, new TreeMap<>(), "autoscaler");

    assertRefused(append(FIRST, rescale));

    assertTrue(log.isEmpty());
  }

  @Test
  void anEventOfTheLeaderOrOfAnAgentIsRejectedAlone() {
    Event bad = Samples.register("bad", "n", 1);
    bug = (now, event) -> event.equals(bad);

    var answer = append(Samples.register("a1", "n", 1), bad, Samples.register("a2", "n", 1));

    commitAll();
    assertEquals(
        List.of(true, false, true), answer.join().stream().map(Outcome::isAccepted).toList());
    assertEquals(2, state.agents().size());
  }

  @Test
  void theEventsOfAPeriodicCheckpointAreNotRehearsedUnlessThatIsAskedFor() {
    bug = (now, event) -> true;
    Event[] checkpoint = {
      Samples.request(1, CheckpointKind.PERIODIC, ""),
      Samples.inlineAck(1, 1, 0, 1),
      Samples.durable(1, 1),
      REPORT
    };

    var unused = append(checkpoint);
    assertEquals(List.of(checkpoint), log.getLast().batch().events());

    rehearsal.includeAll();
    unused = append(checkpoint);
    assertEquals(List.of(), log.getLast().batch().events());
  }
}
