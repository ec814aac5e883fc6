package io.cairn.agent.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.protocol.v1.Follow;
import io.cairn.protocol.v1.SnapshotHandle;
import io.cairn.protocol.v1.TaskCopy;
import io.cairn.protocol.v1.TaskKey;
import io.cairn.storage.snapshot.SnapshotMirror;
import io.netty.util.concurrent.ScheduledFuture;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** The copier with a clock, a thread and a disk that the test controls. */
final class CopierTest {
  private static final long JOB = 7;

  private long millis;
  private final Disk disk = new Disk();
  private final Timers thread = new Timers();
  private final Deque<Runnable> work = new ArrayDeque<>();
  private Copier copier = copier(0);

  /** Each step copies 100 bytes. The size of a snapshot is in its handle. */
  private static final class Disk implements CopyDisk {
    final Map<CopyId, Long> bytes = new TreeMap<>();
    final List<String> steps = new ArrayList<>();
    boolean restoring;
    String trouble = "";

    @Override
    public Collection<CopyId> copies() {
      return bytes.keySet();
    }

    @Override
    public boolean isRestoring(long jobId) {
      return restoring;
    }

    @Override
    public SnapshotMirror.Progress advance(CopyId copy, String root, SnapshotHandle handle)
        throws IOException {
      steps.add(copy.taskName() + "@" + handle.getIndexOffset());
      if (!trouble.isEmpty()) {
        throw new IOException(trouble);
      }
      long has = bytes.merge(copy, 100L, Long::sum);
      return new SnapshotMirror.Progress(100, Math.max(0, handle.getStateBytes() - has));
    }

    @Override
    public void delete(CopyId copy) {
      bytes.remove(copy);
    }
  }

  /** Runs tasks at once, and timers when the test lets time pass. */
  private final class Timers extends ScheduledThreadPoolExecutor {
    final List<Map.Entry<Long, Runnable>> waiting = new ArrayList<>();

    Timers() {
      super(0);
    }

    @Override
    public void execute(Runnable task) {
      task.run();
    }

    @Override
    public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
      waiting.add(Map.entry(millis + unit.toMillis(delay), task));
      return null;
    }
  }

  private Copier copier(long bytesPerSecond) {
    return new Copier(disk, thread, work::add, () -> millis * 1_000_000, bytesPerSecond);
  }

  private void pass(long passedMillis) {
    millis += passedMillis;
    for (Map.Entry<Long, Runnable> timer : List.copyOf(thread.waiting)) {
      if (timer.getKey() <= millis) {
        thread.waiting.remove(timer);
        timer.getValue().run();
      }
    }
  }

  private void finishWork() {
    while (!work.isEmpty()) {
      work.remove().run();
    }
  }

  /** Asks for the snapshots of as many instances as there are sizes. */
  private void follow(long checkpoint, long... sizes) {
    Follow.Builder follow =
        Follow.newBuilder().setJobId(JOB).setCheckpointId(checkpoint).setRoot("jobs/7");
    for (int instance = 0; instance < sizes.length; instance++) {
      follow
          .addSnapshotsBuilder()
          .setTask(
              TaskKey.newBuilder().setOperator("count").setInstance(instance).setParallelism(9))
          .setHandle(
              SnapshotHandle.newBuilder()
                  .setIndexOffset(checkpoint)
                  .setStateBytes(sizes[instance]));
    }
    copier.follow(follow.build());
  }

  private TaskCopy reported() {
    return copier.report().get(0).getTasks(0);
  }

  @Test
  void aCopyCountsOnlyWhenItIsComplete() {
    follow(1, 200);
    assertEquals(200, reported().getMissingBytes());
    pass(30);
    work.remove().run();
    assertFalse(copier.hasNews());
    assertEquals(0, reported().getCheckpointId());
    assertEquals(100, reported().getMissingBytes());
    assertEquals(30, reported().getBehindMillis());
    finishWork();
    assertTrue(copier.hasNews());
    assertEquals(1, reported().getCheckpointId());
    assertEquals(0, reported().getBehindMillis());
    assertFalse(copier.hasNews());
    follow(1, 200);
    assertEquals(0, work.size(), "a new leader has repeated the message");
  }

  @Test
  void aSlowCopierSkipsCheckpointsAndIsBehindSinceTheOldestThatItLacks() {
    follow(1, 100);
    pass(10);
    follow(2, 100);
    pass(10);
    follow(3, 100);
    work.remove().run();
    assertEquals(1, reported().getCheckpointId());
    assertEquals(10, reported().getBehindMillis());
    finishWork();
    assertEquals(List.of("count/0@1", "count/0@3"), disk.steps);
  }

  @Test
  void largeCopiesDoNotHoldUpASmallOne() {
    follow(1, 900, 900, 900, 900, 100);
    assertEquals(Copier.PARALLEL_STEPS, work.size());
    pass(1);
    finishWork();
    assertEquals(4, disk.steps.indexOf("count/4@1"));
  }

  @Test
  void aFailureIsReportedAndRetriedAfterAPause() {
    disk.trouble = "the store is away";
    follow(1, 100);
    finishWork();
    assertTrue(reported().getTrouble().contains("the store is away"));
    disk.trouble = "";
    pass(CopyProgress.RETRY_MILLIS - 1);
    assertEquals(0, work.size());
    pass(1);
    finishWork();
    assertEquals("", reported().getTrouble());
    assertEquals(1, reported().getCheckpointId());
  }

  @Test
  void aCopyThatIsNoLongerWantedLingersUnlessTheJobHasEnded() {
    follow(1, 100, 100);
    finishWork();
    follow(1, 100);
    pass(CopyProgress.LINGER_MILLIS - 1);
    follow(1, 100);
    assertEquals(0, work.size());
    pass(1);
    finishWork();
    assertEquals(Set.of(new CopyId(JOB, "count", 0, 9)), disk.bytes.keySet());
    copier.follow(Follow.newBuilder().setJobId(JOB).setEnded(true).build());
    finishWork();
    assertEquals(Map.of(), disk.bytes);
    assertEquals(List.of(), copier.report());
  }

  @Test
  void theCopiesOfAnEarlierProcessStayUntilALeaderSpeaks() {
    disk.bytes.put(new CopyId(JOB, "count", 0, 9), 100L);
    copier = copier(0);
    copier.follow(Follow.newBuilder().setJobId(JOB + 1).setEnded(true).build());
    pass(100 * CopyProgress.LINGER_MILLIS);
    assertEquals(0, work.size());
    assertEquals(JOB, copier.report().get(0).getJobId());
  }

  @Test
  void nothingIsCopiedOrDeletedWhileTheJobIsRestoredHere() {
    disk.restoring = true;
    follow(1, 100);
    pass(1_000);
    assertEquals(0, work.size());
    disk.restoring = false;
    pass(1_000);
    assertEquals(1, work.size());
  }

  @Test
  void theBandwidthLimitSpacesTheSteps() {
    copier = copier(50);
    follow(1, 300);
    finishWork();
    pass(1_999);
    assertEquals(0, work.size());
    pass(1);
    assertEquals(1, work.size());
  }
}
