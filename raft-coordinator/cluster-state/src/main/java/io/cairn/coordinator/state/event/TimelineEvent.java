package io.cairn.coordinator.state.event;

import io.cairn.coordinator.state.value.Field;
import io.cairn.coordinator.state.value.RuleLevel;
import io.cairn.coordinator.state.value.Text;

/** Facts that only the timeline needs, and that it cannot derive from the other events. */
public sealed interface TimelineEvent extends Event {
  /** Names the user behind the event before it in the same batch, which has no field for that. */
  @Field(value = 79, level = RuleLevel.TIMELINE)
  record RequestedBy(@Field(1) String who) implements TimelineEvent {
    public RequestedBy {
      Text.name("who", who);
    }
  }

  /**
   * An alarm has begun or ended.
   *
   * @param key its kind and subject, by which a later leader recognizes it
   * @param job the name of the job that it concerns, or an empty string
   * @param agoMillis how long the leader has waited to be sure
   */
  @Field(value = 80, level = RuleLevel.TIMELINE)
  record AlarmChanged(
      @Field(1) String key,
      @Field(2) boolean ended,
      @Field(3) String job,
      @Field(4) String member,
      @Field(5) String text,
      @Field(6) long agoMillis)
      implements TimelineEvent {
    public AlarmChanged {
      key = Text.reason(key);
      Text.name("job", job);
      Text.name("member", member);
      text = Text.reason(text);
    }

    /** Returns a remark of the leader about an agent. It belongs to no alarm, and so has no key. */
    public static AlarmChanged remark(String job, String agent, String text) {
      return new AlarmChanged("", false, job, agent, text, 0);
    }
  }
}
