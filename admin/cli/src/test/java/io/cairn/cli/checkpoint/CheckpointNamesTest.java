package io.cairn.cli.checkpoint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.cli.CairnMain;
import io.cairn.cli.RecordedApi;
import io.cairn.process.ExitCode;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands that ask the cluster about a checkpoint all name it in the same ways. */
@Tag("slow")
class CheckpointNamesTest {
  private static final String JOB = "/api/v1/jobs/shop";

  private final StringWriter text = new StringWriter();
  private RecordedApi api;

  @BeforeEach
  void start() throws Exception {
    api =
        new RecordedApi()
            .record("GET " + JOB, 200, "{\"id\":1,\"lastCompleted\":22}")
            .record("GET " + JOB + "/checkpoints/22", 200, "{\"id\":22,\"state\":\"COMPLETED\"}")
            .record("POST " + JOB + "/checkpoints/22/abort", 200, "{}")
            .record("GET /api/v1/cluster?consistency=stale", 200, "{}")
            .record(
                "GET " + JOB + "/savepoints",
                200,
                "{\"savepoints\":[{\"name\":\"nightly\",\"checkpointId\":22}]}");
  }

  @AfterEach
  void stop() {
    api.close();
  }

  private int checkpoint(String arguments) {
    text.getBuffer().setLength(0);
    PrintWriter out = new PrintWriter(text);
    String line = "checkpoint " + arguments + " --yes --coordinators " + api.address();
    return CairnMain.commandLine().setOut(out).setErr(out).execute(line.split(" ", -1));
  }

  @ParameterizedTest
  @ValueSource(strings = {"show", "watch", "abort"})
  void anIdOrASavepointsNameFollowsTheJobAfterASpaceOrASlash(String verb) {
    for (String name : new String[] {"shop 22", "shop/22", "shop nightly", "shop/nightly"}) {
      assertEquals(ExitCode.OK, checkpoint(verb + " " + name), text::toString);
      assertTrue(text.toString().contains("22 of shop"), text::toString);
    }
    assertEquals(ExitCode.FAILED, checkpoint(verb + " shop/weekly"));
    assertTrue(text.toString().contains("'cairn savepoint list shop'"), text::toString);
    assertEquals(ExitCode.USAGE, checkpoint(verb + " shop/22 23"));
  }

  @Test
  void showTakesTheNewestCheckpointButAbortWantsToBeTold() {
    assertEquals(ExitCode.OK, checkpoint("show shop"));
    assertTrue(text.toString().contains("checkpoint 22 of shop"), text::toString);
    assertEquals(ExitCode.USAGE, checkpoint("abort shop"));
    assertTrue(text.toString().contains("which checkpoint?"), text::toString);
  }
}
