package io.cairn.agent.task;

import io.cairn.agent.task.exchange.Alignment;
import io.cairn.agent.task.exchange.Barrier;
import io.cairn.agent.task.exchange.InFlightRecords;
import java.util.List;

/**
 * Takes the snapshots of all tasks of an operator chain at a barrier, from upstream to downstream.
 * The in-flight records of the chain's input channels go into the first task's snapshot.
 */
interface ChainSnapshots {
  void cut(Barrier barrier, Alignment alignment, List<InFlightRecords> inFlight) throws Exception;
}
