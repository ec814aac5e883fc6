package io.cairn.agent.task;

import java.util.List;

/**
 * Takes the cut through a chain: all its operators, in the order of the records. What the barrier
 * has overtaken on its way in is the first one's.
 */
interface Cutter {
  void cut(Barrier barrier, Alignment alignment, List<InFlightRecords> overtaken) throws Exception;
}
