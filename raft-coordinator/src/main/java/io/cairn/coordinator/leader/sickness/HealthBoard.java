package io.cairn.coordinator.leader.sickness;

import io.cairn.coordinator.leader.plan.Diagnosis;

/**
 * Holds what the leader has decided about the health of the members, for the sessions and the
 * alarms. This class is thread-safe.
 */
public final class HealthBoard {
  private volatile Diagnosis diagnosis = Diagnosis.NONE;
  private volatile boolean seeksSuccessor;

  /** Returns the newest diagnosis, which is empty unless this coordinator leads. */
  public Diagnosis diagnosis() {
    return diagnosis;
  }

  public void publish(Diagnosis now) {
    diagnosis = now;
  }

  /** Returns whether the agents should test which of the other coordinators they reach. */
  public boolean seeksSuccessor() {
    return seeksSuccessor;
  }

  public void seekSuccessor(boolean seeks) {
    seeksSuccessor = seeks;
  }
}
