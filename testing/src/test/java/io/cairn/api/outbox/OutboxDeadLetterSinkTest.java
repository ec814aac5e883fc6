package io.cairn.api.outbox;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.BadRecordPolicy;
import io.cairn.api.DeadLetter;
import io.cairn.api.DeliveryProgress;
import io.cairn.api.Serializers;
import io.cairn.api.Sink;
import io.cairn.api.TaskContext;
import io.cairn.api.files.TransactionalFileSink;
import io.cairn.testing.FakeTaskContext;
import io.cairn.testing.FakeTaskState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A record that a store refuses reaches the job's dead-letter sink exactly once. */
@Tag("slow")
class OutboxDeadLetterSinkTest {
  private static final String LOST_REASON = "the reason was lost";

  private MemoryStore.Place store = new MemoryStore.Place(1, 0);
  private MemoryStore.Place letters = new MemoryStore.Place(2, 0);
  private Supplier<Sink<DeadLetter>> letterSink = letterOutbox(OutboxDeadLetterSinkTest::line);
  private Optional<BadRecordPolicy> command = Optional.empty();
  private long attempts;

  /** Ends an attempt in the middle of a call. */
  private static final class Crash extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  private static void crash() {
    throw new Crash();
  }

  private static String line(DeadLetter letter) {
    return String.join(
        "|",
        letter.kind().name(),
        letter.operator(),
        letter.position(),
        letter.text(),
        letter.reason());
  }

  private static List<String> column(List<String> lines, int index) {
    return lines.stream().map(line -> line.split("\\|", -1)[index]).toList();
  }

  private List<String> letterTexts() {
    return column(letters.visible(), 3);
  }

  private Supplier<Sink<DeadLetter>> letterOutbox(Function<DeadLetter, String> form) {
    return () -> new Outbox<>(form::apply, Serializers.string(), new MemoryStore(letters));
  }

  private OutboxAttempt attempt(FakeTaskState from, int instance, int parallelism) {
    OutboxAttempt attempt =
        new OutboxAttempt(
            store,
            FakeTaskContext.of(instance, parallelism)
                .inJob(4)
                .inAttempt(++attempts)
                .restoring(from));
    attempt.context.withDeadLetterSink(
        Optional.of(new TaskContext.DeadLetterSink("letters", letterSink)));
    attempt.context.withPolicy(command);
    return attempt;
  }

  private OutboxAttempt start(FakeTaskState from) throws Exception {
    return attempt(from, 0, 1).open();
  }

  /** Makes the store end the attempt right after it has committed a mark that owes a letter. */
  private void crashWhenALetterIsOwed() {
    store.afterCommit =
        () -> {
          if (store.marks.values().stream().anyMatch(mark -> Mark.decode(mark).owed() > 0)) {
            store.afterCommit = () -> {};
            crash();
          }
        };
  }

  @Test
  void theCommitOfTheFinalCheckpointWritesTheDeadLetter() throws Exception {
    OutboxAttempt attempt = start(FakeTaskState.NONE);
    attempt.checkpoint("one", "bad\0", "two", "bad end");

    attempt.deliver();

    assertEquals(List.of("one", "two"), store.visible());
    String outbox = store.marks.keySet().iterator().next();
    assertEquals(
        List.of(
            "REFUSED|out|" + outbox + ", block 1, record 2|bad\uFFFD|cannot take bad\uFFFD",
            "REFUSED|out|" + outbox + ", block 1, record 4|bad end|cannot take bad end"),
        letters.visible());
    assertEquals(List.of(), store.deadLetters);
    assertEquals(
        new DeliveryProgress("memory", 0, Duration.ZERO, 2, 2),
        attempt.outbox.deliveryProgress().orElseThrow());
  }

  @Test
  void theDeadLetterSinkIsNotTouchedWhileNothingIsRefused() throws Exception {
    letterSink =
        () -> {
          throw new AssertionError("the sink was created");
        };
    OutboxAttempt attempt = start(FakeTaskState.NONE);
    attempt.checkpoint("one");

    attempt.deliver();

    assertEquals(List.of(1L), List.copyOf(store.marks.values()));
  }

  @Test
  void aLongRunOfRefusedRecordsHasNoLimit() throws Exception {
    OutboxAttempt attempt = start(FakeTaskState.NONE);
    attempt.checkpoint(Collections.nCopies(1_000, "bad").toArray(String[]::new));
    attempt.checkpoint("one");

    attempt.deliver();

    assertEquals(1_000, Set.copyOf(column(letters.visible(), 2)).size());
    assertEquals(1_000, letters.visible().size());
    assertEquals(List.of("one"), store.visible());
  }

  @Test
  void aCrashBeforeTheDeadLetterIsWrittenLosesOnlyItsReason() throws Exception {
    OutboxAttempt first = start(FakeTaskState.NONE);
    FakeTaskState checkpoint = first.checkpoint("one", "bad", "two");
    crashWhenALetterIsOwed();
    assertThrows(Crash.class, first::deliver);
    assertEquals(List.of(), letters.visible());

    start(checkpoint).deliver();

    assertEquals(List.of("one", "two"), store.visible());
    assertEquals(List.of("bad"), letterTexts());
    assertTrue(letters.visible().get(0).contains(LOST_REASON), letters.visible().toString());
  }

  /**
   * Both stores fail, lose answers and crash the attempt after any commit. Replaced attempts keep
   * running for a while, and the store changes its mind about some records.
   */
  @Test
  void eachRecordEndsUpInExactlyOneOfTheTwoStoresWhateverFails() throws Exception {
    int lostReasons = 0;
    int fickleStored = 0;
    int fickleRefused = 0;
    for (long seed = 0; seed < 300; seed++) {
      List<String> written = walk(seed, true);

      List<String> refused = letterTexts();
      Set<String> stored = Set.copyOf(store.visible());
      assertEquals(
          written.stream().filter(record -> !stored.contains(record)).toList(),
          refused,
          "seed " + seed);
      assertEquals(
          written.stream().filter(stored::contains).toList(), store.visible(), "seed " + seed);
      assertEquals(0, count(refused, "good"), "seed " + seed);
      assertEquals(refused.size(), Set.copyOf(column(letters.visible(), 2)).size(), "seed " + seed);
      lostReasons += count(letters.visible(), LOST_REASON);
      fickleStored += count(store.visible(), "fickle");
      fickleRefused += count(refused, "fickle");
    }
    assertTrue(lostReasons > 100, lostReasons + " crashes between the two commits");
    assertTrue(fickleStored > 100 && fickleRefused > 100, fickleStored + " and " + fickleRefused);
  }

  @Test
  void aStoreWithoutMarksLosesNoRecordEither() throws Exception {
    for (long seed = 0; seed < 100; seed++) {
      List<String> written = walk(seed, false);

      Set<String> arrived = new TreeSet<>(store.visible());
      arrived.addAll(letterTexts());
      assertEquals(new TreeSet<>(written), arrived, "seed " + seed);
      assertEquals(0, count(letterTexts(), "good"), "seed " + seed);
    }
  }

  private static int count(List<String> texts, String fragment) {
    return (int) texts.stream().filter(text -> text.contains(fragment)).count();
  }

  private List<String> walk(long seed, boolean keepsMarks) throws Exception {
    Random random = new Random(seed);
    store = new MemoryStore.Place(random.nextLong(), 1);
    letters = new MemoryStore.Place(random.nextLong(), 2);
    store.keepsMarks = keepsMarks;
    store.afterCommit =
        () -> {
          if (random.nextInt(8) == 0) {
            crash();
          }
        };
    letters.afterCommit = store.afterCommit;
    List<String> written = new ArrayList<>();
    OutboxAttempt attempt = start(FakeTaskState.NONE);
    FakeTaskState checkpoint = FakeTaskState.NONE;
    for (int step = 0; step < 20; step++) {
      String[] records = new String[random.nextInt(8)];
      for (int i = 0; i < records.length; i++) {
        records[i] =
            List.of("bad ", "fickle ", "good ", "good ").get(random.nextInt(4)) + written.size();
        written.add(records[i]);
      }
      checkpoint = attempt.checkpoint(records);
      for (int tries = random.nextInt(4); tries > 0; tries--) {
        if (deliver(attempt) == Outcome.CRASHED) {
          attempt = start(checkpoint);
        }
      }
      if (random.nextInt(5) == 0) {
        OutboxAttempt replaced = attempt;
        attempt = start(checkpoint);
        attempt = deliver(attempt) == Outcome.CRASHED ? start(checkpoint) : attempt;
        var unused = deliver(replaced);
      }
    }
    for (int tries = 0; tries < 10_000; tries++) {
      Outcome outcome = deliver(attempt);
      if (outcome == Outcome.DONE) {
        return written;
      }
      attempt = outcome == Outcome.CRASHED ? start(attempt.checkpoint()) : attempt;
    }
    throw new AssertionError("no progress with seed " + seed);
  }

  private enum Outcome {
    DONE,
    UNAVAILABLE,
    CRASHED
  }

  private static Outcome deliver(OutboxAttempt attempt) throws Exception {
    try {
      attempt.deliver();
      return Outcome.DONE;
    } catch (IOException e) {
      return Outcome.UNAVAILABLE;
    } catch (Crash e) {
      return Outcome.CRASHED;
    } catch (IllegalStateException e) {
      if (!e.getMessage().startsWith("another writer has taken over")) {
        throw e;
      }
      return Outcome.CRASHED;
    }
  }

  @Test
  void deliveryWaitsAtTheRefusedRecordWhileTheDeadLetterStoreIsUnavailable() throws Exception {
    OutboxAttempt attempt = start(FakeTaskState.NONE);
    attempt.checkpoint("one");
    attempt.checkpoint("bad", "two");
    letters.leave(1);

    assertThrows(IOException.class, attempt::deliver);
    assertEquals(List.of("one"), store.visible());

    attempt.deliver();
    assertEquals(List.of("one", "two"), store.visible());
    assertEquals(List.of("cannot take bad"), column(letters.visible(), 4));
  }

  @Test
  void aRecordWhoseDeadLetterIsRefusedTooCanStillGoToTheStoresOwnTable() throws Exception {
    letterSink = letterOutbox(DeadLetter::text);
    OutboxAttempt first = start(FakeTaskState.NONE);
    FakeTaskState checkpoint = first.checkpoint("one", "bad secret", "two");

    Exception failure = assertThrows(IllegalStateException.class, first::deliver);

    assertEquals(
        "bad record at block 1, record 2: it is bad; the dead-letter sink 'letters' refuses it too"
            + " (it is bad); correct that, or keep the record in its own store:"
            + " cairn job bad-records 4 out dead-letter",
        failure.getMessage());
    command = Optional.of(BadRecordPolicy.deadLetter());
    start(checkpoint).deliver();
    assertEquals(List.of("one", "two"), store.visible());
    assertEquals(
        List.of("bad secret"), store.deadLetters.stream().map(RefusedRecord::record).toList());
  }

  @Test
  void aDeadLetterSinkThatCannotTakePartFailsTheTaskAndLosesNothing() throws Exception {
    letters.keepsMarks = false;
    OutboxAttempt first = start(FakeTaskState.NONE);
    FakeTaskState checkpoint = first.checkpoint("one", "bad", "two");

    Exception failure = assertThrows(IllegalStateException.class, first::deliver);

    assertEquals(
        "bad record at block 1, record 2: it is bad; the dead-letter sink 'letters' cannot take"
            + " refused records; make it a file, JDBC or exactly-once Kafka sink, or keep the"
            + " record in its own store: cairn job bad-records 4 out dead-letter",
        failure.getMessage());
    letters.keepsMarks = true;
    start(checkpoint).deliver();
    assertEquals(List.of("one", "two"), store.visible());
    assertEquals(List.of("cannot take bad"), column(letters.visible(), 4));
  }

  @Test
  void aPolicyForTheSinkComesBeforeTheJobsDeadLetterSink() throws Exception {
    for (var policy : List.of(BadRecordPolicy.skip(), BadRecordPolicy.deadLetter())) {
      store.policy = policy;
      OutboxAttempt attempt = start(FakeTaskState.NONE);
      attempt.checkpoint("bad");
      attempt.deliver();
    }
    assertEquals(1, store.deadLetters.size());
    command = Optional.of(BadRecordPolicy.fail());
    OutboxAttempt strict = start(FakeTaskState.NONE);
    strict.checkpoint("bad");
    assertThrows(IllegalStateException.class, strict::deliver);
    assertEquals(List.of(), letters.visible());
  }

  @Test
  void aStoreWithoutATableSendsTheDeadLettersOfItsPolicyToTheJobsSink() throws Exception {
    store.hasDeadLetterTable = false;
    store.policy = BadRecordPolicy.deadLetter().upTo(2);
    OutboxAttempt attempt = start(FakeTaskState.NONE);
    attempt.checkpoint("bad 1", "one", "bad 2", "bad 3", "bad 4");

    Exception failure = assertThrows(IllegalStateException.class, attempt::deliver);

    assertTrue(failure.getMessage().contains("more than 2 in a row"), failure.getMessage());
    assertEquals(List.of("bad 1", "bad 2", "bad 3"), letterTexts());
  }

  @Test
  void afterARescaleNewerRecordsWaitForAnOutboxThatHasStoppedAtARefusedRecord() throws Exception {
    store.comparesMarks = true;
    OutboxAttempt before = start(FakeTaskState.NONE);
    FakeTaskState checkpoint = before.checkpoint("bad", "old");
    crashWhenALetterIsOwed();
    assertThrows(Crash.class, before::deliver);

    OutboxAttempt other = attempt(checkpoint.withoutBlocks(), 1, 2);
    other.context.withDeadLetterSink(
        Optional.empty()); // The new version of the job has dropped the sink.
    other.open().checkpoint("new");
    assertThrows(IOException.class, other::deliver);
    attempt(checkpoint, 0, 2).open().deliver();
    other.deliver();

    assertEquals(List.of("old", "new"), store.visible());
    assertEquals(List.of("bad"), letterTexts());
  }

  @Test
  void aFileSinkGetsEachDeadLetterOnceThoughItIsWrittenAgain(@TempDir Path directory)
      throws Exception {
    letterSink =
        () ->
            new TransactionalFileSink<DeadLetter>(
                directory.toUri(), OutboxDeadLetterSinkTest::line);
    OutboxAttempt first = start(FakeTaskState.NONE);
    FakeTaskState checkpoint = first.checkpoint("one", "bad 1", "two");
    // The transaction after the dead letter fails, so the mark still owes that letter.
    store.afterCommit = () -> store.mostRecords = store.records.isEmpty() ? Integer.MAX_VALUE : 0;
    assertThrows(IOException.class, first::deliver);
    assertEquals(List.of("cannot take bad 1"), column(linesIn(directory.resolve("committed")), 4));

    store.afterCommit = () -> {};
    store.mostRecords = Integer.MAX_VALUE;
    OutboxAttempt second = start(checkpoint);
    second.checkpoint("bad 2");
    second.deliver();

    List<String> lines = linesIn(directory.resolve("committed"));
    assertEquals(List.of("bad 1", "bad 2"), column(lines, 3).stream().sorted().toList());
    assertFalse(lines.toString().contains(LOST_REASON), lines.toString());
    assertEquals(List.of(), linesIn(directory.resolve("pending")));
    assertEquals(List.of("one", "two"), store.visible());
  }

  private static List<String> linesIn(Path directory) throws IOException {
    List<String> lines = new ArrayList<>();
    try (Stream<Path> files = Files.list(directory)) {
      for (Path file : files.toList()) {
        lines.addAll(Files.readAllLines(file));
      }
    }
    return lines;
  }
}
