package io.cairn.process.diagnostics;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.process.text.PrivateText;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

class ThreadDumpTest {
  @Test
  void theNameOfAJobsThreadIsPrivate() throws Exception {
    FutureTask<String> dump = new FutureTask<>(ThreadDump::text);
    new Thread(new ThreadGroup("job-1/1"), dump, "customer 4711").start();
    assertTrue(PrivateText.plain(dump.get()).contains("\"customer 4711\""));
    String redacted = PrivateText.hidden(dump.get());
    assertFalse(redacted.contains("customer 4711"));
    assertTrue(redacted.contains("\"Reference Handler\""), redacted);
    assertTrue(redacted.contains("theNameOfAJobsThreadIsPrivate"), redacted);
  }

  @Test
  void aLongTextIsCutAfterALine() {
    String text = Diagnostic.Lines.bounded("äöü\n".repeat(Diagnostic.MAX_BYTES)).text();
    assertTrue(text.getBytes(UTF_8).length < Diagnostic.MAX_BYTES + 100);
    assertTrue(text.contains("äöü\n# The rest is left out"));
  }
}
