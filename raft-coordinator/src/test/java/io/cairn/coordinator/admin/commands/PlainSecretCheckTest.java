package io.cairn.coordinator.admin.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.admin.answer.Problem;
import io.cairn.api.PlainPasswords;
import io.cairn.coordinator.http.Failures;
import io.cairn.coordinator.http.Reply;
import io.cairn.coordinator.state.Samples;
import io.cairn.coordinator.state.Scenario;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.storage.blob.BlobOutput;
import io.cairn.storage.blob.InMemoryBlobStore;
import java.io.ByteArrayOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlainSecretCheckTest {
  private static final Reply DONE = Reply.ok("done");
  private static final JobSpec JOB = Samples.pipeline("orders", 1);

  private final InMemoryBlobStore blobs = new InMemoryBlobStore();
  private ClusterState state = ClusterState.empty();
  @TempDir Path directory;

  private void storeJar() throws Exception {
    Path source = directory.resolve("Db.java");
    Files.writeString(
        source,
        "class Db { Object a(io.cairn.api.JobArguments a) { return a.secret(\"password\"); } }");
    String classPath = System.getProperty("java.class.path");
    String[] words = {"-proc:none", "-cp", classPath, source.toString()};
    assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, words));
    ByteArrayOutputStream jar = new ByteArrayOutputStream();
    try (ZipOutputStream to = new ZipOutputStream(jar)) {
      to.putNextEntry(new ZipEntry("Db.class"));
      to.write(Files.readAllBytes(directory.resolve("Db.class")));
    }
    try (BlobOutput to = blobs.create("jars/" + JOB.jarSha256() + ".jar")) {
      to.write(jar.toByteArray(), 0, jar.size());
    }
  }

  private CompletableFuture<Reply> submit(Executor threads, Map<String, String> arguments) {
    return new PlainSecretCheck(blobs, threads)
        .unlessIn(spec(arguments), state, () -> CompletableFuture.completedFuture(DONE));
  }

  private static JobSpec spec(Map<String, String> arguments) {
    return new JobSpec(
        JOB.name(),
        JOB.graph(),
        JOB.jarSha256(),
        JOB.entryClass(),
        new TreeMap<>(arguments),
        JOB.policy());
  }

  @Test
  void aPasswordItselfIsRefusedAndNotRepeated() throws Exception {
    storeJar();
    Map<String, String> given = Map.of("password", "correct-horse", "url", "jdbc:x");
    CompletionException refused =
        assertThrows(CompletionException.class, () -> submit(Runnable::run, given).join());
    Problem problem = Failures.problemOf(refused);
    assertEquals(400, problem.status());
    assertEquals(
        "argument 'password' is a secret: say where it is on the agents, as file:PATH or env:NAME",
        problem.detail());
  }

  @ParameterizedTest
  @CsvSource({
    "database, jdbc:postgresql://db/shop?user=ada&password=horse",
    "queue, amqp://ada:horse@queue/orders",
    "api-key, horse",
    "flink.setting.s3.secret-key, horse"
  })
  void whatLooksLikeAPasswordNeedsConsentUnlessThatVersionIsStored(String name, String value) {
    Map<String, String> given = Map.of(name, value);
    String refusal =
        Failures.problemOf(
                assertThrows(CompletionException.class, () -> submit(Runnable::run, given).join()))
            .detail();
    assertTrue(refusal.contains(name) && !refusal.contains("horse"), refusal);
    assertEquals(
        DONE, submit(Runnable::run, Map.of(name, value, PlainPasswords.ALLOW, "true")).join());

    state = Scenario.running(spec(given)).state();
    assertEquals(DONE, submit(Runnable::run, given).join());
    assertThrows(
        CompletionException.class, () -> submit(Runnable::run, Map.of(name, value + "2")).join());
  }

  @Test
  void aReferenceAndOtherArgumentsAreNot() throws Exception {
    storeJar();
    assertEquals(DONE, submit(Runnable::run, Map.of("password", "env:DB", "url", "x")).join());
    assertEquals(DONE, submit(Runnable::run, Map.of()).join());
  }

  @Test
  void aStoreThatDoesNotAnswerDelaysNobodyForLong() throws Exception {
    Map<String, String> given = Map.of("password", "correct-horse", PlainPasswords.ALLOW, "true");
    assertEquals(DONE, submit(Runnable::run, given).join(), "there is no such jar");
    storeJar();
    assertEquals(DONE, submit(task -> {}, given).get(60, TimeUnit.SECONDS));
    Executor full =
        task -> {
          throw new RejectedExecutionException();
        };
    assertEquals(DONE, submit(full, given).join());
  }
}
