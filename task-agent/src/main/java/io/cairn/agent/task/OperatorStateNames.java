package io.cairn.agent.task;

import io.cairn.storage.state.OperatorStateStore;

/** The names of what the runtime keeps in a task's unkeyed state. Part of the snapshot's format. */
public final class OperatorStateNames {
  /** What the user code's {@code snapshot()} returned. */
  public static final String USER = "user";

  /** A list, shared out when the parallelism changes: a split source's parts of its position. */
  public static final String SPLITS = "splits";

  /** Before the name of each list of the task's own; it is shared out as the user code says. */
  public static final String LIST = "list/";

  /** Present if the end of input is behind this snapshot: sources stay silent after a restore. */
  public static final String ENDED = "ended";

  /**
   * A sink's prepared transactions: a list with one element per older instance, which all new ones
   * get; see {@link PreparedTransactions}.
   */
  public static final String PREPARED = "prepared";

  /** A list of what barriers have overtaken; see {@link InFlightRecords}. */
  public static final String OVERTAKEN = OperatorStateStore.OF_THE_RUNTIME + "overtaken";

  /** A list of how far the time of the stream has come; see {@link GroupTimes}. */
  static final String TIME = OperatorStateStore.OF_THE_RUNTIME + "time";

  /** A list of what the parts of a source's input have promised; see {@link SourceTime}. */
  static final String PARTS = OperatorStateStore.OF_THE_RUNTIME + "parts";

  private OperatorStateNames() {}
}
