package io.cairn.cli.demo;

import java.util.List;

/** Prints the demo's progress for the user. Only one thread at a time may use an instance. */
interface Narrator extends AutoCloseable {
  /** Prints an event, which stays on the screen. */
  void say(String line);

  /** Shows the current status in place of the previous one. */
  void status(List<String> lines);

  /** Restores the terminal's normal state. */
  @Override
  void close();
}
