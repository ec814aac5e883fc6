package io.cairn.flink;

import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobBuilder;
import io.cairn.api.JobDefinitionException;
import io.cairn.api.bare.BareGraph;
import io.cairn.api.bare.BareTraits;
import io.cairn.flink.adapter.control.ControlTask;
import io.cairn.flink.adapter.plan.ChainedOperator;
import io.cairn.flink.adapter.plan.ChildFirst;
import io.cairn.flink.adapter.plan.Edge;
import io.cairn.flink.adapter.plan.Plan;
import io.cairn.flink.adapter.plan.PlanFile;
import io.cairn.flink.adapter.plan.Vertex;
import io.cairn.flink.adapter.task.Subtask;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The entry class of every Flink job on Cairn. It defines the job from the plan, a description of
 * the job graph that {@code cairn flink} has put into the job's jar. The job has one operator for
 * each operator chain of Flink. It also has a control task, which stands in for Flink's JobManager.
 *
 * <p>To run a Flink program in a test, use {@link FlinkProgram}.
 */
public final class FlinkJob implements Job {
  /** Cairn's limit for the characters in all descriptions of a job. */
  private static final int MAX_DESCRIPTIONS = 65_536;

  private static final int MAX_CONTROL_DESCRIPTION = 1_024;

  @Override
  public void define(JobBuilder job, JobArguments arguments) {
    Plan plan = read(arguments);
    define(job, plan, ChildFirst.ofJob(FlinkJob.class.getClassLoader(), plan.jobConfiguration()));
  }

  static void define(JobBuilder job, Plan plan, ClassLoader loader) {
    BareGraph graph = job.keyGroups(plan.keyGroups()).bareGraph();
    BareGraph.Node control =
        graph
            .add(Plan.CONTROL_ID, 1, () -> new ControlTask(plan, loader))
            .keepParallelism()
            .traits(controlTraits(plan));
    List<BareGraph.Node> nodes = new ArrayList<>();
    for (Vertex vertex : plan.vertices()) {
      BareGraph.Node node =
          graph
              .add(vertex.id(), vertex.parallelism(), () -> new Subtask(plan, vertex, loader))
              .maxParallelism(vertex.maxParallelism())
              .traits(new BareTraits(plan.slotGroup(vertex), false, false, describe(plan, vertex)));
      nodes.add(vertex.parallelismFixed() ? node.keepParallelism() : node);
      graph.connectWithFeedback(control, node);
    }
    // Cairn numbers edges in the order of these calls, and the plan relies on those numbers.
    for (Edge edge : plan.edges()) {
      if (edge.forward()) {
        graph.connectForward(nodes.get(edge.from()), nodes.get(edge.to()));
      } else {
        graph.connect(nodes.get(edge.from()), nodes.get(edge.to()));
      }
    }
  }

  private static BareTraits controlTraits(Plan plan) {
    int slotGroup = plan.slotGroup(plan.vertices().get(0));
    return new BareTraits(
        slotGroup, true, plan.restartsRegions(), describe(plan), plan.beginsAgain());
  }

  /** Describes the control task. {@code flink list} takes the job's name from this text. */
  private static String describe(Plan plan) {
    return cut(
        "control task of " + plan.jobName().replaceAll("\\s+", " "), MAX_CONTROL_DESCRIPTION);
  }

  /** Returns the chain's name, and a line for each operator that has more to say than its name. */
  private static String describe(Plan plan, Vertex vertex) {
    List<String> lines = new ArrayList<>(List.of(vertex.name().replaceAll("\\s+", " ")));
    for (ChainedOperator operator : vertex.operators()) {
      if (!plan.description(operator).equals(operator.name())) {
        lines.add(plan.description(operator));
      }
    }
    int room = (MAX_DESCRIPTIONS - MAX_CONTROL_DESCRIPTION) / plan.vertices().size();
    return cut(String.join("\n", lines), room);
  }

  private static String cut(String text, int room) {
    return text.codePoints()
        .limit(room / 2)
        .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
        .toString();
  }

  private static Plan read(JobArguments arguments) {
    try (InputStream in =
        arguments.has(PlanFile.ARGUMENT)
            ? Files.newInputStream(Path.of(arguments.text(PlanFile.ARGUMENT)))
            : FlinkJob.class.getClassLoader().getResourceAsStream(PlanFile.RESOURCE)) {
      if (in == null) {
        throw new JobDefinitionException(
            "the job's jar has no plan of a Flink job; submit it with 'cairn flink run'");
      }
      return PlanFile.read(in.readAllBytes());
    } catch (IOException e) {
      throw new JobDefinitionException("the plan of the Flink job cannot be read: " + e);
    }
  }
}
