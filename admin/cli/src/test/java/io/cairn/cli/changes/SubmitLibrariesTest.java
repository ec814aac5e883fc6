package io.cairn.cli.changes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.cairn.admin.Answers;
import io.cairn.cli.CairnMain;
import io.cairn.cli.RecordedApi;
import io.cairn.process.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** The option {@code --library} of {@code cairn job submit}. */
@Tag("slow")
class SubmitLibrariesTest {
  private static final String JOB =
      """
      import io.cairn.api.*;
      import io.cairn.api.files.TransactionalFileSink;
      import io.cairn.api.generator.GeneratorSource;
      public final class Shop implements Job {
        public void define(JobBuilder job, JobArguments a) {
          job.source(picocli.CommandLine.id(), 1, () -> new GeneratorSource<Long>(n -> n, 0, 2),
                  Serializers.longs())
              .sink("out", 1, () -> new TransactionalFileSink<>(a.location("output"), n -> "" + n));
        }
      }
      """;

  /** The command itself has a class of this name, which the job must not get. */
  private static final String LIBRARY =
      """
      package picocli;
      public final class CommandLine {
        public static String id() { return "from-library"; }
      }
      """;

  private static final String MISSING = "POST /api/v1/libraries/missing";
  private static final String UPLOAD = "POST /api/v1/libraries";

  @TempDir static Path directory;
  private static Path job;
  private static Path library;
  private static Path other;
  private final StringWriter err = new StringWriter();

  @BeforeAll
  static void compile() throws Exception {
    String[] arguments = {
      "-proc:none",
      "-d",
      directory.toString(),
      Files.writeString(directory.resolve("Shop.java"), JOB).toString(),
      Files.writeString(directory.resolve("CommandLine.java"), LIBRARY).toString()
    };
    assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments));
    Files.createDirectories(directory.resolve("lib"));
    Files.createDirectories(directory.resolve("empty"));
    Files.writeString(directory.resolve("lib/notes.txt"), "not a jar");
    job = jar("shop.jar", "Shop.class");
    library = jar("lib/b.jar", "picocli/CommandLine.class");
    other = jar("lib/a.jar", "Shop.java");
  }

  private static Path jar(String name, String entry) throws IOException {
    try (JarOutputStream to = new JarOutputStream(Files.newOutputStream(directory.resolve(name)))) {
      to.putNextEntry(new ZipEntry(entry));
      Files.copy(directory.resolve(entry), to);
    }
    return directory.resolve(name);
  }

  private static String hash(Path file) throws Exception {
    byte[] digest = MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(file));
    return HexFormat.of().formatHex(digest);
  }

  private int submit(RecordedApi api, String... libraries) {
    List<String> words = new ArrayList<>(List.of("job", "submit", job.toString(), "--class=Shop"));
    words.addAll(
        List.of("--no-wait", "--set=output=file:///out", "--coordinators=" + api.address()));
    Stream.of(libraries).forEach(name -> words.add("--library=" + directory.resolve(name)));
    CommandLine line = CairnMain.commandLine();
    line.setOut(new PrintWriter(new StringWriter()));
    line.setErr(new PrintWriter(err, true));
    return line.execute(words.toArray(String[]::new));
  }

  private static RecordedApi lacking(Path jar) throws Exception {
    return new RecordedApi()
        .record(MISSING, 200, "{\"missing\":[\"" + hash(jar) + "\"]}")
        .record(UPLOAD, 200, "{\"sha256\":\"" + hash(jar) + "\"}")
        .record("POST /api/v1/jars", 200, "{\"sha256\":\"00\"}")
        .record("POST /api/v1/jobs", 200, "{\"jobId\":7}")
        .record("GET /api/v1/jobs/7", 200, "{}");
  }

  private static List<String> bodies(RecordedApi api, String request) {
    return api.asked().stream()
        .filter(call -> call.startsWith(request + " "))
        .map(call -> call.substring(request.length() + 1))
        .toList();
  }

  @Test
  void theJobIsDefinedWithItsLibrariesAndOnlyTheMissingOneIsUploaded() throws Exception {
    try (RecordedApi api = lacking(other)) {
      assertEquals(ExitCode.OK, submit(api, "lib", "lib/a.jar"), err::toString);
      assertEquals(1, bodies(api, UPLOAD).size());
      assertTrue(bodies(api, UPLOAD).get(0).contains("Shop.java"));
      JsonNode sent = Answers.parse(bodies(api, "POST /api/v1/jobs").get(0));
      assertEquals("from-library", sent.at("/graph/operators/0/id").asText());
      assertEquals(List.of("a.jar", "b.jar"), sent.path("libraries").findValuesAsText("name"));
      assertEquals(
          List.of(hash(other), hash(library)), sent.path("libraries").findValuesAsText("sha256"));
    }
  }

  @Test
  void aLibraryThatTheClusterHasGivenUpMeanwhileIsUploadedOnceMore() throws Exception {
    try (RecordedApi api = lacking(library)) {
      api.recordInTurn(MISSING, "{\"missing\":[]}", "{\"missing\":[\"" + hash(library) + "\"]}");
      api.record("POST /api/v1/jobs", 404, "{\"code\":\"no-such-library\"}");
      assertEquals(ExitCode.FAILED, submit(api, "lib"));
      assertEquals(1, bodies(api, UPLOAD).size());
      assertEquals(2, bodies(api, "POST /api/v1/jobs").size());
    }
  }

  @Test
  void whatIsNoLibraryIsRefusedBeforeAnythingIsSent() throws Exception {
    Map<String, String> refusals =
        Map.of(
            "none.jar", "there is no such library or directory",
            "empty", "there is no jar in this directory",
            "lib/notes.txt", "notes.txt is not a jar");
    try (RecordedApi api = new RecordedApi()) {
      refusals.forEach(
          (name, refusal) -> {
            assertEquals(ExitCode.USAGE, submit(api, name));
            assertTrue(err.toString().contains(refusal), err::toString);
          });
      assertEquals(List.of(), api.asked());
    }
  }
}
