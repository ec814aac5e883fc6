package io.cairn.coordinator.admin.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.cairn.coordinator.codec.RecordCodec;
import io.cairn.coordinator.http.Body;
import io.cairn.coordinator.http.ProblemException;
import io.cairn.coordinator.http.Reply;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.process.security.Principal;
import java.nio.charset.StandardCharsets;

/** Whatever the body of a request holds, it is read, or it is a 400 that says what is wrong. */
final class AdminJsonFuzzTest {

  @FuzzTest(maxDuration = "2m")
  void aBodyIsAJobOrAProblem(byte[] body) {
    try {
      Body read = new Body(new String(body, StandardCharsets.UTF_8), Principal.ANYBODY);
      JobSpec spec = JobCommands.checked(() -> read.as(Submission.class).spec());
      assertEquals(
          spec,
          RecordCodec.decode(
              JobSpec.class, RecordCodec.encode(spec, io.cairn.protocol.v1.JobSpec.parser())));
    } catch (ProblemException problem) {
      Reply reply = Reply.of(problem.problem());
      assertEquals(400, reply.status());
      var unused = new Body(reply.body(), Principal.ANYBODY); // is JSON
      assertTrue(reply.body().length() < 4 * body.length + 4096, "a short answer");
    }
  }
}
