package io.cairn.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

class ThrownTest {
  /** Of a job that means ill, or has a mistake where nobody looks for one. */
  private static final class Circular extends RuntimeException {
    private static final long serialVersionUID = 1L;

    @Override
    public String getMessage() {
      try {
        new CountDownLatch(1).await();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
      return "at last";
    }

    @Override
    public synchronized Throwable getCause() {
      return new Circular();
    }
  }

  @Test
  void theLineHasTheClassWithoutItsPackageAndTheFirstLineOfTheMessage() {
    assertEquals(
        "IllegalStateException: no more",
        OneLine.of(new IllegalStateException("\n no more \n\tat org.apache.Server")));
    String silent = OneLine.of(new IllegalStateException());
    assertTrue(silent.startsWith("IllegalStateException at "), silent);
  }

  @Test
  void aMessageThatNeverComesIsNotAwaited() {
    String line = OneLine.of(new Circular());
    assertTrue(
        line.startsWith("ThrownTest.Circular (its message cannot be read: no answer within"), line);
  }

  @Test
  void anInterruptThatWasLeftBehindIsNeitherLostNorInTheWay() {
    Thread.currentThread().interrupt();
    Thrown.ByJob copy = Thrown.copyOf(new IllegalStateException("no more"));
    assertTrue(Thread.interrupted());
    assertTrue(copy.getStackTrace().length > 0);
  }

  @Test
  void causesAreFoundAlsoInACircle() {
    IllegalStateException first = new IllegalStateException("first");
    IOException second = new IOException("second", first);
    first.initCause(second);
    assertTrue(Thrown.isCausedBy(first, IOException.class));
    assertFalse(Thrown.isCausedBy(first, InterruptedException.class));
    Throwable last = Thrown.copyOf(first);
    int copies = 1;
    while (last.getCause() != null) {
      last = last.getCause();
      copies++;
    }
    assertEquals(8, copies);
  }

  @Test
  void aLongMessageIsCutBetweenCharacters() {
    String line = OneLine.of("x".repeat(298) + "\uD83D\uDE00".repeat(9));
    assertEquals("x".repeat(298) + "…", line);
  }

  @Test
  void aLongMessageKeepsTheCauseAtItsEnd() {
    String file = "/work".repeat(40);
    String line = OneLine.of(new FileSystemException(file, file, "No space left on device"));
    assertTrue(line.endsWith("…: No space left on device"), line);
  }
}
