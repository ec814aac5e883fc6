package io.cairn.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobBuilder;
import io.cairn.api.ValueState;
import io.cairn.api.files.TransactionalFileSink;
import io.cairn.api.generator.Generator;
import io.cairn.cli.demo.JobJar;
import io.cairn.localcluster.Await;
import io.cairn.localcluster.JobHandle;
import io.cairn.storage.blob.BlobInfo;
import io.cairn.storage.blob.BlobInput;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.BlobStores;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A person erases a key by the steps of the manual, and no file keeps the key's bytes. */
abstract class ErasureScenario extends SharedClusterScenario {
  private static final String KEY = "erased-customer-0";

  @TempDir Path directory;

  /**
   * A job whose first record is the only one with the key. Its state is too small to be compressed,
   * so that a search for bytes finds the key, and too large to be stored in the metadata.
   */
  public static final class Customers implements Job {
    @Override
    public void define(JobBuilder job, JobArguments arguments) {
      URI output = arguments.location("output");
      job.source("numbers", 1, Generator.numbers().ratePerSecond(20))
          .keyBy(number -> "erased-customer-" + Math.min(number, 1), String.class)
          .mapWithState("notes", 1, String.class, Customers::note, String.class)
          .sink("files", 1, () -> new TransactionalFileSink<>(output, line -> line));
    }

    private static String note(Long number, ValueState<String> note) {
      note.put("x".repeat(2_000));
      return number.toString();
    }
  }

  @Test
  void afterTheStepsOfTheManualNoFileHasTheKey() throws Exception {
    var unused = JobJar.withLibraries(directory.resolve("job.jar"), Customers.class);
    String file =
        """
        name: customers
        jar: job.jar
        class: %s
        arguments: {output: "%s"}
        settings: {intervalMillis: 1000}
        """
            .formatted(Customers.class.getName(), directory.resolve("out").toUri());
    cairn(0, "job", "apply", "-f", Files.writeString(directory.resolve("job.yaml"), file));
    long first = job().id();
    awaitKey("erased-customer-1");
    assertSays(cairnLine(1, "checkpoint delete customers --all --yes"), "has not ended");
    cairnLine(0, "job stop customers --savepoint stopped --yes");
    job().awaitFinished();
    cairnLine(0, "state import customers/stopped --erase erased-customer-1 --name earlier");

    String said = cairnLine(0, "state import customers/stopped --erase " + KEY);
    cairn(0, "job", "restore", said.split("cairn job restore ", -1)[1].split("\\s", -1)[0]);
    awaitKey("erased-customer-1");
    assertSays(cairnLine(0, "savepoint list customers"), "stopped");
    assertFalse(filesWithKey().isEmpty());
    String found = cairnLine(0, "state find customers --key " + KEY);
    List<String> commands = found.lines().filter(line -> line.startsWith("  cairn ")).toList();
    assertEquals(3, commands.size(), found);
    assertSays(found, "checkpoint delete job-" + first + " --all", "/savepoints/earlier-");
    for (String command : commands) {
      cairnLine(0, command.substring("  cairn ".length()) + " --yes");
    }

    Await.until(JobHandle.BOUND, () -> filesWithKey().isEmpty(), () -> "the last deletion");
    assertSays(cairnLine(0, "state find customers --key " + KEY), "none holds");
    assertSays(cairnLine(0, "state find customers --key erased-customer-1"), "has not ended");
  }

  private void awaitKey(String key) throws Exception {
    Await.until(
        JobHandle.BOUND,
        () ->
            job().client().info().lastCompleted() > 0
                && job().client().lookUp("notes", key).found(),
        () -> "a checkpoint with " + key);
  }

  /** Returns the files of the store and of the agents that have the key's bytes. */
  private List<String> filesWithKey() throws IOException {
    List<String> found = new ArrayList<>();
    try (BlobStore store = BlobStores.open(URI.create(cluster.store()), cluster.hadoopSettings())) {
      search(store, "jobs", found);
    }
    for (String agent : cluster.agents()) {
      try (BlobStore disk = BlobStores.open(cluster.dataDir(agent).toUri(), Map.of())) {
        for (String part : List.of("snapshots", "copies", "work")) {
          search(disk, part, found);
        }
      }
    }
    return found;
  }

  private static void search(BlobStore store, String path, List<String> found) throws IOException {
    for (BlobInfo file : store.list(path)) {
      if (file.directory()) {
        search(store, file.path(), found);
        continue;
      }
      try (BlobInput in = store.openForeign(file.path());
          InputStream content = in.stream(0)) {
        if (new String(content.readAllBytes(), StandardCharsets.ISO_8859_1).contains(KEY)) {
          found.add(file.path());
        }
      } catch (NoSuchFileException deletedMeanwhile) {
        // A running job replaces its files.
      }
    }
  }

  private JobHandle job() {
    return JobHandle.of(cluster, "customers");
  }
}
