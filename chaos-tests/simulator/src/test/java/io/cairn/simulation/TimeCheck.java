package io.cairn.simulation;

import io.cairn.agent.task.RecordCode;
import io.cairn.agent.task.SimulatedTime;
import java.util.concurrent.CompletableFuture;

/**
 * Wraps a task's code and checks its watermarks. No record may be older than the watermark, even
 * after a restore, and the final watermark must arrive before the final barrier.
 */
final class TimeCheck implements RecordCode<SimRecord> {
  /** How much older than a source's newest record its next record may be. */
  static final long LATENESS = 13;

  private final RecordCode<SimRecord> code;
  private final Graph graph;
  private final int task;
  private final boolean first;
  private long reached;

  /**
   * Checks a task.
   *
   * @param first whether it is the first one of its chain: the others receive no watermarks
   * @param reached the watermark in the restored checkpoint
   */
  TimeCheck(RecordCode<SimRecord> code, Graph graph, int task, boolean first, long reached) {
    this.code = code;
    this.graph = graph;
    this.task = task;
    this.first = first;
    this.reached = reached;
  }

  /** When a record of a source happened: not in the order in which it emits them. */
  static long timeOf(SimRecord record) {
    return record.position().first() + record.position().second() - record.number() * 7 % LATENESS;
  }

  long reached() {
    return reached;
  }

  @Override
  public long time(long millis) {
    if (SimulatedTime.isKnown(millis)) {
      reached = Math.max(reached, millis);
    }
    return code.time(millis);
  }

  @Override
  public void record(SimRecord record) throws Exception {
    long at =
        graph.isSource(record.from())
            ? timeOf(record)
            : record.position().first() + record.position().second();
    Violation.unless(
        at >= reached, "task %d reads a record of %d at the watermark %d", task, at, reached);
    code.record(record);
  }

  @Override
  public void endOfInput() throws Exception {
    Violation.unless(
        !first || reached == Long.MAX_VALUE,
        "the input of task %d ends at the watermark %d, before the final watermark",
        task,
        reached);
    code.endOfInput();
  }

  @Override
  public void open() throws Exception {
    code.open();
  }

  @Override
  public void running() throws Exception {
    code.running();
  }

  @Override
  public long timerAtMillis() {
    return code.timerAtMillis();
  }

  @Override
  public void fireTimers(long nowMillis) throws Exception {
    code.fireTimers(nowMillis);
  }

  @Override
  public void prepare(long checkpointId) throws Exception {
    code.prepare(checkpointId);
  }

  @Override
  public CompletableFuture<Void> outside() {
    return code.outside();
  }

  @Override
  public void completed(long checkpointId) throws Exception {
    code.completed(checkpointId);
  }

  @Override
  public void close() throws Exception {
    code.close();
  }
}
