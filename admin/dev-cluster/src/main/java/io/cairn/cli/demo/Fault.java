package io.cairn.cli.demo;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.Optional;

/**
 * A fault that the demo injects into the cluster, together with the measurement of its effects. The
 * demo's thread calls {@link #tick} every few milliseconds, after it has read the new events.
 */
interface Fault {
  /** Examines the current state of the run, and takes the next step if it is due. */
  void tick(RunFacts facts) throws IOException;

  /**
   * Says what must happen next, in words that follow "until". The text changes with each step, and
   * only then.
   */
  String awaited(RunFacts facts);

  /** Returns whether the fault has been injected and its effects have been measured. */
  boolean done();

  /**
   * Returns the reason why the run did not show the expected recovery, or an empty result if it
   * did. This method is called once the fault is done.
   */
  Optional<String> failure();

  /** Returns the key of this fault's measurements in the report, such as {@code leaderKill}. */
  String name();

  /** Adds the measurements to the report. */
  void report(ObjectNode metrics);

  /**
   * Returns the process that is currently down because of this fault, or an empty string if there
   * is none.
   */
  String down();
}
