package io.cairn.coordinator.state.model;

import io.cairn.coordinator.protocol.value.Hash64;
import io.cairn.coordinator.state.value.Editable;
import io.cairn.coordinator.state.value.Field;
import io.cairn.coordinator.state.value.Text;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What automatic scaling remembers of a job. The leader computes each value from the one before and
 * from a new measurement, and the state machine only stores it. A later release can therefore tune
 * the rule without changing how old logs are applied.
 *
 * @param parallelism the parallelism of each operator at which the recent loads were measured
 * @param recent the last few measurements, oldest first
 * @param lowFor for how many measurements in a row the job could have been smaller
 * @param peak the highest demand of each operator in that time, in thousandths of a task
 * @param step the parallelism that the rule has just chosen; empty if it has chosen none
 * @param trial the last step up, until it has been judged
 * @param pause for how many more measurements the job does not grow
 * @param wantedSlots the slots that the job would take if the cluster had them
 * @param reason why the job has its parallelism, or gets another one, in one line
 * @param trouble why the job cannot follow its load, or null if it can
 */
@Editable
public record Scaling(
    @Field(1) List<Integer> parallelism,
    @Field(2) List<JobLoad> recent,
    @Field(3) int lowFor,
    @Field(4) List<Integer> peak,
    @Field(5) List<Integer> step,
    @Field(6) @Nullable Trial trial,
    @Field(7) int pause,
    @Field(8) int wantedSlots,
    @Field(9) String reason,
    @Field(10) @Nullable Trouble trouble)
    implements ScalingEdit.With {
  /** The value of a job whose load has never been measured. */
  public static final Scaling NONE =
      new Scaling(List.of(), List.of(), 0, List.of(), List.of(), null, 0, 0, "", null);

  /** Copies the lists, and shortens a long reason. */
  public Scaling {
    parallelism = List.copyOf(parallelism);
    recent = List.copyOf(recent);
    peak = List.copyOf(peak);
    step = List.copyOf(step);
    reason = Text.reason(reason);
  }

  /** The parallelism and the {@link JobLoad#inputRate} before a step up. */
  public record Trial(@Field(1) List<Integer> before, @Field(2) long inputRate) {
    /** Copies the list. */
    public Trial {
      before = List.copyOf(before);
    }
  }

  /** What keeps a job from following its load, and what a user can do about it. */
  public record Trouble(@Field(1) String cause, @Field(2) String remedy) {
    /** Shortens long texts. */
    public Trouble {
      cause = Text.reason(cause);
      remedy = Text.reason(remedy);
    }
  }

  /** Adds the fields to a hash. It adds nothing for a job whose load was never measured. */
  void addTo(Hash64 hash, boolean withTexts) {
    if (this.equals(NONE)) {
      return;
    }
    hash.add("scaling")
        .add(lowFor)
        .add(pause)
        .add(wantedSlots)
        .addText(reason, withTexts)
        .add(recent.size());
    recent.forEach(load -> load.addTo(hash));
    for (List<Integer> numbers : List.of(parallelism, peak, step)) {
      numbers.forEach(hash::add);
      hash.add(numbers.size());
    }
    if (trial != null) {
      trial.before().forEach(hash::add);
      hash.add("trial").add(trial.inputRate());
    }
    if (trouble != null) {
      hash.add("trouble").addText(trouble.cause(), withTexts).addText(trouble.remedy(), withTexts);
    }
  }
}
