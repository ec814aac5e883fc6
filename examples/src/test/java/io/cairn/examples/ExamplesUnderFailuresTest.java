package io.cairn.examples;

import io.cairn.examples.nexmark.Nexmark;
import io.cairn.examples.wordcount.WordCount;
import io.cairn.trial.JobTrial;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The trial that the manual shows, and those of windows. {@code NoFalseAlarmIT} tries all examples.
 */
@Tag("slow")
class ExamplesUnderFailuresTest {
  @Test
  void wordCount() throws Exception {
    JobTrial.of(new WordCount()).set("input", Path.of("data/words.txt")).check();
  }

  @Test
  @Tag("full")
  void nexmark() throws Exception {
    for (String query : List.of("7", "11")) {
      JobTrial.of(new Nexmark())
          .set("query", query)
          .set("events", "1600")
          .set("per-second", "100")
          .check();
    }
  }
}
