package io.cairn.agent.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.protocol.v1.TaskActivity;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class ProgressToReportTest {
  private final AtomicLong nanos = new AtomicLong();

  private ProgressToReport telling(int tasks) {
    List<TaskActivity> all =
        IntStream.range(0, tasks)
            .mapToObj(task -> TaskActivity.newBuilder().setTask(task).build())
            .toList();
    return new ProgressToReport(nanos::get, () -> all, List::of);
  }

  @Test
  void allTasksAreToldEveryTwoSecondsAndNotInBetween() {
    ProgressToReport telling = telling(3);
    assertEquals(3, telling.next().size());
    assertEquals(0, telling.next().size());
    nanos.addAndGet(ProgressToReport.EVERY_NANOS);
    assertEquals(3, telling.next().size());
  }

  @Test
  void whatOneHeartbeatCannotHoldComesWithTheNext() {
    ProgressToReport telling = telling(ProgressToReport.MOST + 5);
    assertEquals(ProgressToReport.MOST, telling.next().size());
    assertEquals(ProgressToReport.MOST, telling.next().get(0).getTask());
    assertEquals(0, telling.next().size());
  }

  @Test
  void theFirstRecordOfNewCodeIsToldAtOnceAndOnlyOnce() {
    List<TaskActivity> task = new ArrayList<>(List.of(TaskActivity.getDefaultInstance()));
    var telling = new ProgressToReport(nanos::get, () -> List.copyOf(task), () -> task);
    assertEquals(1, telling.next().size());
    assertFalse(telling.hasFirstInput());

    task.set(0, TaskActivity.newBuilder().setRead(1).build());
    assertTrue(telling.hasFirstInput());
    assertEquals(task, telling.next());

    task.set(0, TaskActivity.newBuilder().setRead(2).build());
    assertFalse(telling.hasFirstInput());
    assertEquals(List.of(), telling.next());
  }
}
