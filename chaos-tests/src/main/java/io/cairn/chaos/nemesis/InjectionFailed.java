package io.cairn.chaos.nemesis;

/** Thrown when a fault did not take effect. */
public final class InjectionFailed extends Exception {
  private static final long serialVersionUID = 1L;

  /** Creates an exception whose message describes what was observed instead. */
  public InjectionFailed(String seen) {
    super(seen);
  }
}
