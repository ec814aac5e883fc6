package io.cairn.flink.adapter.task;

import io.cairn.api.TaskContext;
import io.cairn.api.bare.BareContext;
import io.cairn.api.bare.BareOutput;
import io.cairn.flink.adapter.control.ControlClient;
import io.cairn.flink.adapter.plan.Edge;
import io.cairn.flink.adapter.plan.Plan;
import io.cairn.flink.adapter.plan.Vertex;
import java.util.ArrayList;
import java.util.List;

/**
 * Describes how one subtask is connected to the other tasks of its job. All parallelisms come from
 * the context, because the job may have been rescaled since it was planned.
 *
 * @param senders the subtasks that send on each of Flink's input gates
 * @param writers the output edges, in Flink's order
 */
record Wiring(
    Plan plan,
    Vertex vertex,
    BareContext context,
    ControlClient control,
    List<Peers> senders,
    List<PartitionWriter> writers) {

  static Wiring of(Plan plan, Vertex vertex, BareContext context, ControlClient control) {
    TaskContext task = context.task();
    List<Peers> senders = new ArrayList<>();
    for (Edge edge : plan.inputs(vertex)) {
      senders.add(
          Peers.sendersOf(
              task.instance(),
              context.senders(edge.inputEdge()),
              task.parallelism(),
              edge.pointwise()));
    }
    List<PartitionWriter> writers = new ArrayList<>();
    for (Edge edge : plan.outputs(vertex)) {
      BareOutput output = context.output(edge.outputEdge());
      Peers receivers =
          Peers.receiversOf(
              task.instance(), task.parallelism(), output.receivers(), edge.pointwise());
      writers.add(
          new PartitionWriter(output, receivers, plan.vertices().get(edge.to()).maxParallelism()));
    }
    return new Wiring(plan, vertex, context, control, List.copyOf(senders), List.copyOf(writers));
  }

  /** Returns the index of the input gate that one of Cairn's input edges feeds. */
  static int gateOf(int inputEdge) {
    return inputEdge - 1;
  }

  /** Returns the number of Cairn's input edge that feeds an input gate. */
  static int inputEdgeOf(int gate) {
    return gate + 1;
  }

  /** Returns the number of channels on which the subtask receives records. */
  int inputChannels() {
    return senders.stream().mapToInt(Peers::count).sum();
  }

  /** Returns the error for something in the chain that Cairn cannot run. */
  UnsupportedOperationException refusal(String cause, String wayOut) {
    return new UnsupportedOperationException(
        "operator '%s' cannot run on Cairn: %s; %s".formatted(vertex.name(), cause, wayOut));
  }

  /** Checks a message to a subtask that had finished before the restored checkpoint. */
  void checkNoRecord(byte tag) {
    if (EndMessage.isRecord(tag)) {
      throw refusal(
          "it had finished in the restored state, but a running operator sends it records",
          "give it a new uid, so that it starts without that state");
    }
  }
}
