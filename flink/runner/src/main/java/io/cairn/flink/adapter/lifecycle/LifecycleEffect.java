package io.cairn.flink.adapter.lifecycle;

/** Something that a subtask must do after an event. */
public enum LifecycleEffect {
  /** Opens the operators with their restored state. */
  OPEN,
  /** Opens operators that had finished, without their timers and inputs. */
  OPEN_TO_COMMIT,
  /** Ends event time for the receivers. */
  SEND_MAX_WATERMARK,
  /** Sends the end of data for operators that were not opened. */
  SEND_END_OF_DATA,
  /** Stops operators that were opened only to commit, and sends the end of data. */
  STOP_OPERATORS,
  /** Lets the operators emit their last results, and sends the end of data. */
  FINISH,
  /**
   * Sends the end of data for operators that have emitted their last results before the restore.
   */
  FINISH_WITHOUT_RESULTS,
  /** Tells the control task that the input has ended. */
  REPORT_END_OF_INPUT,
  /** Delivers the events of coordinators and the mail that precede the barrier. */
  DELIVER_MAIL,
  /** Reads the input that must not be divided by a barrier. */
  PREPARE_INPUT,
  /** Makes a source end early. */
  DRAIN_INPUT,
  /** Stops a source for good, without ending its input. */
  STOP_INPUT,
  /** Fails the task, because the job's last barrier has preceded the end of data. */
  REFUSE_BARRIER,
  /** Leaves the snapshot without operator state. */
  SAVE_NOTHING,
  /** Puts the operators' state into the snapshot. */
  SAVE_RUNNING,
  /** Puts the operators' state into the snapshot, and marks them as finished. */
  SAVE_FINISHED,
  /** Notes in the snapshot that the operators have nothing left to do. */
  SAVE_CLOSED,
  /** Takes the snapshot of Cairn's task. */
  TAKE_SNAPSHOT,
  /** Keeps a source from emitting. */
  PAUSE_INPUT,
  /** Lets a paused source go on. */
  RESUME_INPUT,
  /** Tells the operators that the event's checkpoint has completed. */
  COMMIT,
  /** Notes that the event's checkpoint will not complete. */
  FORGET,
  /** Tells the receivers that nothing follows. */
  SEND_END_OF_PARTITION,
  /** Closes finished operators, after their remaining mail. */
  CLOSE_FINISHED,
  /** Closes stopped operators. Their savepoint has what their remaining mail would do. */
  CLOSE_STOPPED,
  /** Tells the control task that the operators are closed. */
  REPORT_CLOSED
}
