package io.cairn.process.logging;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;

class RecentLinesTest {
  /** It is computed, because a constant would be part of this class's wording. */
  private static final String VALUE =
      "card-" + new Random().nextLong(Long.MAX_VALUE / 2, Long.MAX_VALUE);

  private final LoggerContext context = new LoggerContext();
  private final RecentLines recent = new RecentLines();
  private final Logger own = context.getLogger(RecentLinesTest.class);

  private static final class OfJob extends ClassLoader implements JobCodeLoader {
    @Override
    public long jobId() {
      return 1;
    }
  }

  @BeforeEach
  void listen() {
    context.setMDCAdapter(new LogbackMDCAdapter());
    recent.listenTo(context);
  }

  private List<String> messages() {
    return recent
        .redacted()
        .lines()
        .map(line -> line.replaceFirst("^[-0-9]{10}T\\S+Z .*?] ", ""))
        .toList();
  }

  @Test
  void theWordingNamesAndNumbersStayAndCausesAreHidden() {
    own.info("session with {} of term {} lost: {}", "c1", 7, VALUE);
    own.info("{}; it is tried again", "IOException: " + VALUE);
    context.getLogger("org.apache.hadoop.Client").warn("key {}", VALUE);
    context.getLogger("org.example.Job").warn(VALUE);
    own.warn("it has failed", new IOException(VALUE + "\n\t" + VALUE, new Error(VALUE)));
    assertEquals(
        List.of(
            "session with c1 of term 7 lost: …",
            "IOException: …; it is tried again",
            "…",
            "it has failed",
            "java.io.IOException: …"),
        messages().subList(0, 5));
    assertTrue(messages().get(5).contains("RecentLinesTest.java"), messages().get(5));
    assertFalse(recent.redacted().contains(VALUE));
  }

  @Test
  void ofAJobsThreadOnlyTheWordingOfCairnIsKept() throws Exception {
    Thread thread =
        new Thread(
            () -> {
              context.getLogger("org.apache.hadoop.Client").warn(VALUE);
              own.warn("the key {} has the amount {}", VALUE, 4111);
            },
            VALUE);
    thread.setContextClassLoader(new OfJob());
    thread.start();
    thread.join();
    assertEquals(List.of("the key … has the amount …"), messages());
    assertFalse(recent.redacted().contains(VALUE));
  }

  @Test
  void theOldestLinesMakeRoom() {
    for (int i = 0; i < 10_000; i++) {
      own.info("this is line {}", i);
    }
    List<String> kept = messages();
    assertEquals("this is line 9999", kept.get(kept.size() - 1));
    assertTrue(kept.size() > 1_000 && recent.redacted().length() <= RecentLines.MAX_CHARS);
  }
}
