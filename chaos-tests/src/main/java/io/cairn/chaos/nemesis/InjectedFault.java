package io.cairn.chaos.nemesis;

import java.time.Duration;

/**
 * The standard implementation of {@link Fault}. It holds the evidence, which is a text that
 * describes how the fault was seen to take effect. It also holds the action that heals the fault,
 * and runs that action at most once.
 */
public final class InjectedFault implements Fault {
  private final String evidence;
  private final boolean keepsClusterAvailable;
  private final Duration minDuration;
  private final Healing healing;
  private boolean healed;

  /** The action that ends a fault. */
  public interface Healing {
    void run() throws Exception;
  }

  /**
   * Creates a fault without a minimum duration. The methods of {@link Fault} explain the
   * parameters.
   */
  public InjectedFault(String evidence, boolean keepsClusterAvailable, Healing healing) {
    this(evidence, keepsClusterAvailable, Duration.ZERO, healing);
  }

  InjectedFault(
      String evidence, boolean keepsClusterAvailable, Duration minDuration, Healing healing) {
    this.minDuration = minDuration;
    this.evidence = evidence;
    this.keepsClusterAvailable = keepsClusterAvailable;
    this.healing = healing;
  }

  @Override
  public String evidence() {
    return evidence;
  }

  @Override
  public boolean keepsClusterAvailable() {
    return keepsClusterAvailable;
  }

  @Override
  public Duration minDuration() {
    return minDuration;
  }

  @Override
  public void heal() throws Exception {
    if (!healed) {
      healed = true;
      healing.run();
    }
  }
}
