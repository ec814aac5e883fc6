package io.cairn.process.launch;

import java.io.IOException;
import java.time.Duration;

/** A POSIX signal. Java itself can send only TERM and KILL, so they are sent by {@code kill}. */
public enum Signal {
  /** The process stands still. It keeps its connections and answers nothing. */
  STOP,
  /** A stopped process goes on. */
  CONT,
  QUIT,
  KILL;

  /** A busy machine may take long even for this. */
  private static final Duration BOUND = Duration.ofMinutes(2);

  /**
   * Sends it to one process.
   *
   * @throws IOException when there is no such process
   */
  public void send(long pid) throws IOException, InterruptedException {
    if (pid <= 0) { // To kill, these numbers mean whole groups of processes.
      throw new IOException("cannot send " + this + ": " + pid + " is not the id of a process");
    }
    Launch.of("kill", "-" + this, Long.toString(pid)).run(BOUND).requireSuccess();
  }
}
