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
 * The side outputs of one task that the job reads. The task's operator and its stateless steps all
 * emit to them. Only the chain's thread may use this class.
 */
public final class SideOutputs {
  private final Map<String, TaskOutput<?>> byId = new TreeMap<>();
  private final @Nullable TaskContext context;

  /** Makes the side outputs of a task. There are none until {@link #add} is called. */
  public SideOutputs(TaskContext context) {
    this.context = context;
  }

  /** Makes the side outputs of code that emits to none. */
  SideOutputs() {
    this.context = null;
  }

  /** Adds a side output, before the first record is emitted. */
  public void add(String id, TaskOutput<?> output) {
    byId.put(id, output);
  }

  Collection<TaskOutput<?>> all() {
    return byId.values();
  }

  /**
   * Emits a record. If nothing reads the side output, the record is dropped, unless it is a dead
   * letter.
   */
  @SuppressWarnings("unchecked") // an edge has the serializer of the side output where it begins
  <S> void emit(SideOutput<S> side, S record) throws Exception {
    TaskOutput<S> output = (TaskOutput<S>) byId.get(side.id());
    if (output != null) {
      output.pass(record);
    } else if (record instanceof DeadLetter letter && side.id().equals(DeadLetter.OUTPUT.id())) {
      failOrSkip(letter);
    }
  }

  /** Fails the task, unless {@code cairn job bad-records} has told it to skip bad records. */
  private void failOrSkip(DeadLetter letter) {
    String reason = letter.reason() + "; the job has no dead-letter sink (JobBuilder.deadLetters)";
    if (context == null) {
      throw new IllegalStateException(reason);
    }
    BadRecords policy = new BadRecords(context, BadRecordPolicy.fail(), false);
    policy.bad("operator '" + context.operatorId() + "'", reason);
  }
}
