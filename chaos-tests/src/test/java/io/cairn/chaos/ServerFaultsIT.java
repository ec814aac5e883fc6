package io.cairn.chaos;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.cairn.chaos.faults.servers.Servers;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code bin/chaos --suite servers}: each fault of Kafka and PostgreSQL once, and some kills. */
@Tag("full")
class ServerFaultsIT {
  @TempDir private Path keep;

  @Test
  void outputIsExactAndEveryLongPauseIsAnAlarmThatNamesTheServer() throws Exception {
    assumeTrue(Servers.missing().isEmpty(), () -> "skipped: " + Servers.missing().orElseThrow());
    var unused = JudgedRun.clean(keep, "--suite", "servers");
  }
}
