package io.cairn.process.launch;

import java.io.IOException;
import java.time.Duration;

/**
 * A POSIX signal. Java can send only TERM and KILL, so this class runs the {@code kill} command.
 */
public enum Signal {
  /** Suspends a process. Its connections stay open, but it does not respond. */
  STOP,
  /** Resumes a suspended process. */
  CONT,
  QUIT,
  KILL;

  /** The time limit for {@code kill}. It is generous because the machine may be very busy. */
  private static final Duration BOUND = Duration.ofMinutes(2);

  /**
   * Sends this signal to one process.
   *
   * @throws IOException if there is no such process
   */
  public void send(long pid) throws IOException, InterruptedException {
    // The kill command would interpret zero or a negative number as a process group.
    if (pid <= 0) {
      throw new IOException("cannot send " + this + ": " + pid + " is not the id of a process");
    }
    Launch.of("kill", "-" + this, Long.toString(pid)).run(BOUND).requireSuccess();
  }
}
