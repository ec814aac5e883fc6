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
  void the_line_has_the_class_without_its_package_and_the_first_line_of_the_message() {
    assertEquals(
        "IllegalStateException: no more",
        OneLine.of(new IllegalStateException("\n no more \n\tat org.apache.Server")));
    String silent = OneLine.of(new IllegalStateException());
    assertTrue(silent.startsWith("IllegalStateException at "), silent);
  }

  @Test
  void a_message_that_never_comes_is_not_awaited() {
    String line = OneLine.of(new Circular());
    assertTrue(
        line.startsWith("ThrownTest.Circular (its message cannot be read: no answer within"), line);
  }

  @Test
  void an_interrupt_that_was_left_behind_is_neither_lost_nor_in_the_way() {
    Thread.currentThread().interrupt();
    Thrown.ByJob copy = Thrown.copyOf(new IllegalStateException("no more"));
    assertTrue(Thread.interrupted());
    assertTrue(copy.getStackTrace().length > 0);
  }

  @Test
  void causes_are_found_also_in_a_circle() {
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
  void a_long_message_is_cut_between_characters() {
    String line = OneLine.of("x".repeat(298) + "\uD83D\uDE00".repeat(9));
    assertEquals("x".repeat(298) + "…", line);
  }

  @Test
  void a_long_message_keeps_the_cause_at_its_end() {
    String file = "/work".repeat(40);
    String line = OneLine.of(new FileSystemException(file, file, "No space left on device"));
    assertTrue(line.endsWith("…: No space left on device"), line);
  }
}
