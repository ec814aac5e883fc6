package io.cairn.agent.code;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.agent.app.JobJarFixture;
import io.cairn.agent.app.libraries.Talk;
import io.cairn.process.logging.JobLines;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

class JobLogTest {
  private static final long JOB = 7;

  @TempDir private Path directory;

  @Test
  void allThatAJobsClassesSayIsHeardAndTheAgentsLibrariesAreNot() throws Exception {
    String jar = JobJarFixture.publish(Talk.class, directory);
    Path file = directory.resolve("jars").resolve(jar + ".jar");
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    try (JobLines lines = JobLines.begin();
        JobClassLoader loader =
            new JobClassLoader(JOB, file.toUri().toURL(), getClass().getClassLoader())) {
      Runnable talk =
          (Runnable) loader.loadClass(Talk.class.getName()).getConstructor().newInstance();
      thread.setContextClassLoader(loader);
      talk.run();
      LoggerFactory.getLogger("com.example.agents.Library").info("of the agent, on this thread");
      thread.setContextClassLoader(before);
      LoggerFactory.getLogger("com.example.other.Pool").info("of the agent, elsewhere");
      assertEquals(
          List.of(
              "by a name of another package",
              "by a name of no package",
              "again and again",
              "again and again",
              "again and again",
              "by java.util.logging",
              "on its own thread"),
          lines.after(0).stream()
              .filter(line -> line.jobId() == JOB)
              .map(JobLines.Line::text)
              .toList());
    } finally {
      thread.setContextClassLoader(before);
    }
  }

  @Test
  void codeThatIsOnlyCheckedAddsNoLineToTheLogOfAJob() throws Exception {
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    try (JobLines lines = JobLines.begin()) {
      for (long job : new long[] {0, JOB}) {
        try (JobClassLoader loader = new JobClassLoader(job, directory.toUri().toURL(), before)) {
          thread.setContextClassLoader(loader);
          LoggerFactory.getLogger(getClass()).warn("connecting");
        }
      }
      assertEquals(
          List.of(JOB),
          lines.after(0).stream()
              .filter(line -> line.text().equals("connecting"))
              .map(JobLines.Line::jobId)
              .toList());
    } finally {
      thread.setContextClassLoader(before);
    }
  }
}
