package io.cairn.chaos.nemesis;

import java.time.Duration;

/**
 * The standard implementation of {@link Wound}. It holds the evidence that was observed at
 * injection, and runs a healing action at most once.
 */
public final class SeenWound implements Wound {
  private final String evidence;
  private final boolean spares;
  private final Duration lasting;
  private final Healing healing;
  private boolean healed;

  /** The action that ends a fault. */
  public interface Healing {
    void run() throws Exception;
  }

  /**
   * Creates a fault without a minimum duration. The methods of {@link Wound} explain the
   * parameters.
   */
  public SeenWound(String evidence, boolean spares, Healing healing) {
    this(evidence, spares, Duration.ZERO, healing);
  }

  SeenWound(String evidence, boolean spares, Duration lasting, Healing healing) {
    this.lasting = lasting;
    this.evidence = evidence;
    this.spares = spares;
    this.healing = healing;
  }

  @Override
  public String evidence() {
    return evidence;
  }

  @Override
  public boolean spares() {
    return spares;
  }

  @Override
  public Duration lasting() {
    return lasting;
  }

  @Override
  public void heal() throws Exception {
    if (!healed) {
      healed = true;
      healing.run();
    }
  }
}
