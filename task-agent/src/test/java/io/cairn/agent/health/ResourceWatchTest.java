package io.cairn.agent.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.agent.AgentEnd;
import io.cairn.agent.Directories;
import io.cairn.agent.threads.StuckTasks;
import io.cairn.process.ExitCode;
import io.cairn.protocol.v1.Exhaustion;
import io.cairn.protocol.v1.ExitAnswer;
import io.cairn.protocol.v1.HostedAttempt;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ResourceWatchTest {
  private long used;
  private long millis;

  private static List<HostedAttempt> jobs(long... ids) {
    return Arrays.stream(ids)
        .mapToObj(id -> HostedAttempt.newBuilder().setJobId(id).build())
        .toList();
  }

  @Test
  void theSuspectsAreTheJobsThatWereThereWhenTheShortageBegan() {
    var watch =
        new ResourceWatch(List.of(ProcessLimits.counted("files", () -> used, 1_000)), () -> millis);
    used = 950;
    watch.look(jobs(1, 2));
    assertTrue(watch.shortage().isEmpty());
    used = 951;
    watch.look(jobs(2));
    used = 900;
    millis = 7_000;
    watch.look(jobs(3));
    Exhaustion evidence = watch.shortage().orElseThrow().evidence();
    assertEquals(jobs(1, 2), evidence.getSuspectsList());
    assertEquals(7_000, evidence.getForMillis());
    used = 850;
    watch.look(jobs(3));
    assertTrue(watch.shortage().isEmpty());
  }

  private List<HostedAttempt> blamedForAFullDisk(Path threads, long written) throws IOException {
    Path thread = Files.createDirectories(threads.resolve("77"));
    Files.writeString(thread.resolve("comm"), "job-2/count/0");
    Files.writeString(thread.resolve("io"), "write_bytes: 0");
    var watch =
        new ResourceWatch(
            List.of(new FilledDisk(() -> 10_000 - used, 10_000, threads, false)), () -> 0);
    used = 6_000;
    watch.look(jobs(1, 2));
    used = 10_000;
    Files.writeString(thread.resolve("io"), "write_bytes: " + written);
    watch.look(jobs(1, 2));
    return watch.shortage().map(one -> one.evidence().getSuspectsList()).orElse(List.of());
  }

  @Test
  void aFullDiskBlamesOnlyAJobThatHasWrittenWhatIsMissing(@TempDir Path threads)
      throws IOException {
    assertEquals(jobs(2), blamedForAFullDisk(threads, 3_900));
    assertEquals(jobs(), blamedForAFullDisk(threads, 100));
    assertEquals(jobs(), blamedForAFullDisk(threads, 50_000));
  }

  @Test
  void aTaskThatFillsADiskInMemoryAndFailsBetweenTwoLooksIsBlamed(@TempDir Path threads)
      throws IOException {
    Path thread = Files.createDirectories(threads.resolve("77"));
    Files.writeString(thread.resolve("comm"), "job-2/count/0");
    var disk = new FilledDisk(() -> 10_000 - used, 10_000, threads, true);
    var watch = new ResourceWatch(List.of(disk), () -> 0);
    used = 0;
    watch.look(jobs(1, 2));
    used = 10_000;
    Files.writeString(thread.resolve("io"), "wchar: 10000\nwrite_bytes: 0\n");
    disk.count();
    Directories.delete(thread);
    watch.look(jobs(1));
    assertEquals(jobs(2), watch.shortage().orElseThrow().evidence().getSuspectsList());
  }

  @Test
  void anExitNeedsAGrantUnlessTheLeaderIsOldOrAnExhaustedAgentHasNone() {
    var stuck = new OwnExit.Reason("stuck", new StuckTasks.Overdue(1, 1, ""));
    OwnExit exit = new OwnExit(() -> millis);
    exit.answered(ExitAnswer.EXIT_ANSWER_GRANTED);
    exit.wishes(stuck);
    exit.answered(ExitAnswer.EXIT_ANSWER_WAIT);
    millis += OwnExit.UNANSWERED_MILLIS;
    exit.wishes(stuck);
    assertFalse(exit.due().isDone());
    exit.answered(ExitAnswer.EXIT_ANSWER_GRANTED);
    assertTrue(exit.due().isDone());

    OwnExit exhausted = new OwnExit(() -> millis);
    exhausted.wishes(new OwnExit.Reason("no files", null));
    exhausted.answered(ExitAnswer.EXIT_ANSWER_UNSPECIFIED);
    assertFalse(exhausted.due().isDone());
    millis += OwnExit.UNANSWERED_MILLIS;
    exhausted.wishes(new OwnExit.Reason("no files", null));
    assertTrue(exhausted.due().isDone());
  }

  @Test
  void anAgentEndsEvenIfItLacksTheMeansToStopInGoodOrder() {
    OwnExit exit = new OwnExit(() -> 0);
    var ended = new CompletableFuture<AgentEnd>();
    exit.whenDue(
        reason -> {
          throw new OutOfMemoryError("unable to create native thread");
        },
        ended);
    exit.wishes(new OwnExit.Reason("no threads", null));
    exit.answered(ExitAnswer.EXIT_ANSWER_GRANTED);
    assertEquals(new AgentEnd(ExitCode.NEEDS_RESTART, "no threads"), ended.join());
  }
}
