package io.cairn.coordinator.progress;

import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.Upgrade;
import io.cairn.process.text.OperatorNames;
import java.util.HashMap;
import java.util.Map;

/**
 * Puts the {@link OperatorNames names} of a Flink job's operators into a sentence when it is shown.
 * The replicated state keeps the ids, and so do the fields that programs read. This class has no
 * side effects.
 */
public final class ShownNames {
  private ShownNames() {}

  /** Translates a sentence about a job, which may be about either version of its last upgrade. */
  public static String in(JobState job, String text) {
    String shown = in(job.spec().graph(), text);
    Upgrade upgrade = job.versions().upgrade();
    return upgrade == null
        ? shown
        : in(upgrade.before().graph(), in(upgrade.request().spec().graph(), shown));
  }

  /** Translates a sentence about the operators of this graph. */
  public static String in(JobGraph graph, String text) {
    if (!OperatorNames.mayBeIn(text)) {
      return text;
    }
    Map<String, String> descriptions = new HashMap<>();
    graph.operators().forEach(operator -> descriptions.put(operator.id(), operator.description()));
    return OperatorNames.of(descriptions).in(text);
  }
}
