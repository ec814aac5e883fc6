package io.cairn.cli.demo;

/** Signals that a demo run ended before its output could be checked. The message says why. */
final class DemoFailedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  DemoFailedException(String message) {
    super(message);
  }
}
