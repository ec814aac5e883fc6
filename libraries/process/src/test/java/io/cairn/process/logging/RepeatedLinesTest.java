package io.cairn.process.logging;

import static org.junit.jupiter.api.Assertions.assertEquals;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RepeatedLinesTest {
  private final AtomicLong nanos = new AtomicLong(Long.MAX_VALUE - 5);
  private final LoggerContext context = new LoggerContext();
  private final ListAppender<ILoggingEvent> lines = new ListAppender<>();
  private final Logger library = context.getLogger("com.example.Raft");

  @BeforeEach
  void start() {
    context.addTurboFilter(new RepeatedLines(nanos::get));
    lines.setContext(context);
    lines.start();
    Logger root = context.getLogger(Logger.ROOT_LOGGER_NAME);
    root.setLevel(Level.WARN);
    root.addAppender(lines);
  }

  private List<String> logged() {
    return lines.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
  }

  @Test
  void aLineOfALibraryPassesOnceInTenSeconds() {
    for (int i = 0; i < 3; i++) {
      library.error("no connection to {}, attempt {}", "c3", i);
      library.error("no connection to {}, attempt {}", "c2", i);
    }
    assertEquals(
        List.of("no connection to c3, attempt 0", "no connection to c2, attempt 0"), logged());
    nanos.addAndGet(TimeUnit.SECONDS.toNanos(10));
    library.error("no connection to {}, attempt {}", "c3", 9);
    assertEquals("no connection to c3, attempt 9", logged().get(2));
  }

  @Test
  void linesThatDifferOnlyInTheIdOfARequestAreTheSame() {
    library.error("send failed, id={}", 1);
    library.error("send failed, id={}", 2);
    assertEquals(List.of("send failed, id=1"), logged());
  }

  @Test
  void whatIsNotLoggedAnywayIsNoRepetition() {
    library.info("started");
    library.setLevel(Level.INFO);
    library.info("started");
    library.info("started");
    assertEquals(List.of("started", "started"), logged());
  }

  @Test
  void ownLinesAllPass() {
    Logger own = context.getLogger("io.cairn.coordinator.Something");
    own.warn("again");
    own.warn("again");
    assertEquals(List.of("again", "again"), logged());
  }
}
