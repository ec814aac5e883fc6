package io.cairn.trial;

import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobDefinition;
import io.cairn.api.JobDefinitionException;
import io.cairn.api.JobPlan;
import io.cairn.api.OperatorCode;
import io.cairn.api.ReadableOutput;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.IntFunction;

/**
 * Creates a new topic or table for each run of a {@link JobTrial}, reads it back after the run, and
 * removes it. The connector of the job's sink does this work, through {@link ReadableOutput}.
 */
final class ConnectorOutputs implements IntFunction<String>, CommittedRecords {
  private final Job job;
  private final Map<String, String> arguments;
  private final String argument;
  private final String model;

  /**
   * Prepares the outputs of one trial.
   *
   * @param argument the name of the job's argument that says where the job writes
   * @param model the existing topic or table that serves as the template; each new topic or table
   *     gets the same structure
   */
  ConnectorOutputs(Job job, Map<String, String> arguments, String argument, String model) {
    this.job = job;
    this.arguments = arguments;
    this.argument = argument;
    this.model = model;
  }

  /**
   * Creates the topic or table for a run, and returns its name. Run 0 only defines the job and
   * never starts it, so nothing is created for that run.
   */
  @Override
  public String apply(int run) {
    String place = model + "_trial_" + UUID.randomUUID().toString().substring(0, 8);
    ReadableOutput output = at(place);
    try {
      if (run > 0) {
        output.makeLike(model);
      }
    } catch (Exception e) { // each connector throws its own exception types
      throw new JobDefinitionException(
          "a trial needs a topic or table like '"
              + model
              + "', but cannot create one: "
              + e.getMessage());
    }
    return place;
  }

  @Override
  public List<String> read(Map<String, String> given) throws Exception {
    ReadableOutput output = at(String.valueOf(given.get(argument)));
    try {
      return output.committed();
    } finally {
      output.remove();
    }
  }

  private ReadableOutput at(String place) {
    Map<String, String> given = new TreeMap<>(arguments);
    given.put(argument, place);
    for (JobPlan.Node node : JobDefinition.of(job, JobArguments.of(given)).plan().nodes()) {
      if (node.code() instanceof OperatorCode.OfSink<?> sink
          && sink.code() instanceof ReadableOutput output
          && output.place().equals(place)) {
        return output;
      }
    }
    throw new JobDefinitionException(
        "the argument '%s' does not name the destination of a sink that can be read back"
                .formatted(argument)
            + "; the argument must name the topic or table");
  }
}
