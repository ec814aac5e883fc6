package io.cairn.agent.task;

/** Receives notifications about the progress of a source task. */
public interface SourceReport {

  /**
   * Reports that the source has emitted its last record, because its input has ended or the job is
   * draining. This method is called at most once.
   */
  void endOfInput();

  /**
   * Reports that the source has reached a checkpoint's barrier and is about to take its snapshot.
   */
  void barrierTaken(long checkpointId);
}
