package io.cairn.cli.changes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.cli.CairnMain;
import io.cairn.cli.RecordedApi;
import io.cairn.process.ExitCode;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarOutputStream;
import java.util.zip.ZipEntry;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

@Tag("slow")
class GivenSecretTest {
  private static final String JOB =
      """
      import io.cairn.api.*;
      import io.cairn.api.files.TransactionalFileSink;
      import io.cairn.api.generator.GeneratorSource;
      public final class Db implements Job {
        public void define(JobBuilder job, JobArguments a) {
          job.source("ids", 1, () -> new GeneratorSource<Long>(n -> n, 0, 20), Serializers.longs())
              .process("look-up", 1, LookUp::new, Serializers.string())
              .sink("out", 1, () -> new TransactionalFileSink<>(a.location("output"), s -> s));
        }
        static final class LookUp implements Operator<Long, String> {
          public void open(TaskContext c) throws Exception {
            c.arguments().secret("password").value();
          }
          public void process(Long n, Output<String> out) throws Exception { out.emit("" + n); }
        }
      }
      """;

  @TempDir Path directory;
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  private Path jar() throws Exception {
    Path source = Files.writeString(directory.resolve("Db.java"), JOB);
    int code =
        ToolProvider.getSystemJavaCompiler()
            .run(
                null,
                null,
                null,
                "-proc:none",
                "-cp",
                System.getProperty("java.class.path"),
                source.toString());
    assertEquals(0, code);
    Path jar = directory.resolve("db.jar");
    try (JarOutputStream to = new JarOutputStream(Files.newOutputStream(jar))) {
      for (String name : List.of("Db.class", "Db$LookUp.class")) {
        to.putNextEntry(new ZipEntry(name));
        to.write(Files.readAllBytes(directory.resolve(name)));
      }
    }
    return jar;
  }

  private int submit(Path jar, String api, String password) {
    CommandLine line = CairnMain.commandLine();
    line.setOut(new PrintWriter(out, true));
    line.setErr(new PrintWriter(err, true));
    return line.execute(
        "job",
        "submit",
        jar.toString(),
        "--class=Db",
        "--no-wait",
        "--set=password=" + password,
        "--set=output=file:///tmp/out",
        "--coordinators=" + api);
  }

  @Test
  void aPasswordThatIsGivenItselfIsRefusedBeforeAnythingIsSent() throws Exception {
    Path jar = jar();
    try (RecordedApi api = new RecordedApi()) {
      assertEquals(ExitCode.USAGE, submit(jar, api.address(), "correct-horse"));
      assertEquals(
          "cairn: argument 'password' is a secret: say where it is on the agents, as in"
              + " password=file:/run/secrets/password or password=env:PASSWORD\n",
          err.toString());
      assertEquals(List.of(), api.asked());
      api.record("POST /api/v1/jars", 200, "{\"sha256\":\"00\"}")
          .record("POST /api/v1/jobs", 200, "{\"jobId\":7}")
          .record("GET /api/v1/jobs/7", 200, "{}");
      assertEquals(ExitCode.OK, submit(jar, api.address(), "env:DB_PASSWORD"), err::toString);
    }
  }
}
