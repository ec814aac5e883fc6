package io.cairn.cli.demo;

import io.cairn.cli.terminal.Words;

/** Describes a completed or aborted checkpoint in one line of the demo's output. */
final class CheckpointLine {
  private CheckpointLine() {}

  static String of(CheckpointFacts checkpoint) {
    String metrics =
        checkpoint.acks()
            + "/"
            + checkpoint.tasks()
            + " acks, "
            + Words.bytes(checkpoint.uploadedBytes())
            + " uploaded, "
            + Words.millis(checkpoint.millis(0));
    return checkpoint.completed()
        ? "checkpoint " + checkpoint.id() + " COMPLETED: " + metrics
        : "checkpoint " + checkpoint.id() + " ABORTED (" + checkpoint.reason() + "): " + metrics;
  }
}
