package io.cairn.agent.task;

import io.cairn.api.BadRecordPolicy;
import io.cairn.api.BadRecords;
import io.cairn.api.DeadLetter;
import io.cairn.api.SideOutput;
import io.cairn.api.TaskContext;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Holds those side outputs of a task that have a consumer in the job. They are shared by the task's
 * operator and by the stateless functions, such as a map, that follow it within the task. Only the
 * task's thread may use this class.
 */
public final class SideOutputs {
  private final Map<String, TaskOutput<?>> byId = new TreeMap<>();
  private final @Nullable TaskContext context;

  /** Creates the side outputs of a task. There are none until {@link #add} is called. */
  public SideOutputs(TaskContext context) {
    this.context = context;
  }

  /** Creates side outputs without a task context, for tests. */
  SideOutputs() {
    this.context = null;
  }

  /** Adds a side output. This must happen before the first record is emitted. */
  public void add(String id, TaskOutput<?> output) {
    byId.put(id, output);
  }

  Collection<TaskOutput<?>> all() {
    return byId.values();
  }

  /**
   * Emits a record to a side output. If the side output has no consumer, the record is dropped. The
   * exception is a dead letter (a bad record), which is passed to {@link #failOrSkip} if it has no
   * consumer.
   */
  // The output with this id was built for the type of this side output.
  @SuppressWarnings("unchecked")
  <S> void emit(SideOutput<S> side, S record) throws Exception {
    TaskOutput<S> output = (TaskOutput<S>) byId.get(side.id());
    if (output != null) {
      output.pass(record);
    } else if (record instanceof DeadLetter letter && side.id().equals(DeadLetter.OUTPUT.id())) {
      failOrSkip(letter);
    }
  }

  /**
   * Fails the task, unless a user has chosen to skip bad records ({@code cairn job bad-records}).
   */
  private void failOrSkip(DeadLetter letter) {
    String reason = letter.reason() + "; the job has no dead-letter sink (JobBuilder.deadLetters)";
    if (context == null) {
      throw new IllegalStateException(reason);
    }
    BadRecords policy = new BadRecords(context, BadRecordPolicy.fail(), false);
    policy.bad("operator '" + context.operatorId() + "'", reason);
  }
}
