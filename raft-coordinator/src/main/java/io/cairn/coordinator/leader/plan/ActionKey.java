package io.cairn.coordinator.leader.plan;

import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.process.logging.LogFields;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.spi.LoggingEventBuilder;

/**
 * Identifies an action of the leader, such as requesting a checkpoint or deleting files. At most
 * one action per key runs at a time, and failures are counted per key.
 *
 * @param kind the kind of action
 * @param subject the job, checkpoint or agent that the action concerns, as text
 */
public record ActionKey(Kind kind, String subject) {
  /** The kinds of actions. */
  public enum Kind {
    REQUEST,
    ABORT,
    START,
    MAKE_ROOM,
    DECLARE_LOST,
    LOG_UNFENCED,
    WRITE_PENDING,
    PUBLISH,
    DELETE,
    MARK,
    TICK,
    HAND_OVER,
    EXCLUDE,
    READMIT,
    EVICT,
    REMARK,
    LOG_KILL,
    VERSION
  }

  private static final Pattern JOB = Pattern.compile("job-([0-9]+)(?:/([0-9]+))?");

  public static ActionKey of(Kind kind) {
    return new ActionKey(kind, "");
  }

  public static ActionKey of(Kind kind, JobId job) {
    return new ActionKey(kind, job.toString());
  }

  public static ActionKey of(Kind kind, JobId job, CheckpointId checkpoint) {
    return new ActionKey(kind, job + "/" + checkpoint);
  }

  public static ActionKey of(Kind kind, AgentId agent) {
    return new ActionKey(kind, agent.value());
  }

  /** Adds the action's job and checkpoint to a log line as structured fields. */
  public LoggingEventBuilder about(LoggingEventBuilder line) {
    Matcher named = JOB.matcher(subject);
    if (!named.matches()) {
      return line;
    }
    LoggingEventBuilder job = line.addKeyValue(LogFields.JOB, named.group(1));
    return named.group(2) == null ? job : job.addKeyValue(LogFields.CHECKPOINT, named.group(2));
  }
}
