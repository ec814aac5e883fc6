package io.cairn.coordinator.state.model;

import io.cairn.coordinator.protocol.value.Coded;
import io.cairn.coordinator.protocol.value.Hash64;
import io.cairn.coordinator.state.value.Field;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.RuleLevel;
import io.cairn.coordinator.state.value.Text;
import java.util.List;

/**
 * The end of an agent's process that a job may have caused.
 *
 * @param proven whether the agent's next process has confirmed the cause. Otherwise the process was
 *     only short of memory when it was lost, and it may still be alive
 * @param why the evidence, for people; it is not hashed
 * @param suspects the jobs that may have caused it, in the order of their ids. The list is empty
 *     once the kill counts against no job
 */
public record AgentKill(
    @Field(1) Placement process,
    @Field(2) Cause cause,
    @Field(3) boolean proven,
    @Field(4) String why,
    @Field(5) List<Suspect> suspects) {
  /** Kills that are further apart than this are not taken for a series. */
  public static final long REMEMBERED_MILLIS = 1_800_000;

  /** Leaves room for the words around the evidence in a job's reason. */
  private static final int MAX_WHY_BYTES = 300;

  /** How a process has ended. */
  public enum Cause implements Coded {
    MEMORY("ran out of memory"),
    CRASH("crashed"),
    HEAP("ran out of Java heap"),
    TASK("exited to end a cancelled task"),
    @Field(level = RuleLevel.CAREFUL_HEALING)
    RESOURCES("ran out of a shared resource");

    private final String what;

    Cause(String what) {
      this.what = what;
    }

    /** Returns the words that follow the agent in a sentence. */
    public String what() {
      return what;
    }
  }

  /** A job that was on the process, and the number of its attempt. */
  public record Suspect(@Field(1) JobId job, @Field(2) long attempt) {}

  /** A kill with its time, by the clock in the replicated state. */
  public record Logged(@Field(1) AgentKill kill, @Field(2) long elapsedMillis) {
    void addTo(Hash64 hash) {
      hash.add("kill").add(kill.process.agent().value()).add(kill.process.incarnation().value());
      hash.add(kill.cause.code()).add(kill.proven).add(elapsedMillis);
      kill.suspects.forEach(suspect -> hash.add(suspect.job.value()).add(suspect.attempt));
    }
  }

  /** Shortens the evidence, and copies the list. */
  public AgentKill {
    why = Text.cut(why, MAX_WHY_BYTES);
    suspects = List.copyOf(suspects);
  }

  public boolean countsAgainst(JobId job) {
    return suspects.stream().anyMatch(suspect -> suspect.job.equals(job));
  }

  public AgentKill withoutSuspects() {
    return new AgentKill(process, cause, proven, why, List.of());
  }
}
