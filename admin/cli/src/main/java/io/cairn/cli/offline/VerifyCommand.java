package io.cairn.cli.offline;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.cairn.cli.CliException;
import io.cairn.cli.output.OutputOptions;
import io.cairn.cli.terminal.Words;
import io.cairn.coordinator.store.StoreReader;
import io.cairn.process.ExitCode;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.snapshot.CorruptSnapshotException;
import io.cairn.storage.snapshot.SnapshotVerifier;
import io.cairn.storage.snapshot.SnapshotVerifier.Depth;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * Implements {@code cairn checkpoint verify}, which checks that a checkpoint's files are complete
 * and undamaged.
 */
@Command(
    name = "verify",
    description = {
      "Check that a checkpoint can be restored.",
      "",
      "The command reads the blob store directly, and checks the checksum of every block."
          + " It also checks that each task's snapshot has all states that the task had."
          + " It needs a cluster only to look up a job's name or the store's root. It lists all"
          + " damage that it finds, and then exits with 1."
    },
    footer = {
      "",
      "Examples:",
      "  cairn checkpoint verify hdfs://nn:8020/cairn/jobs/7/checkpoints/13",
      "  cairn checkpoint verify 7 13 --root file:///srv/cairn --sizes -o json"
    },
    mixinStandardHelpOptions = true)
public final class VerifyCommand implements Callable<Integer> {
  @Mixin private OfflineOptions offline = new OfflineOptions();

  @Spec private CommandSpec spec = CommandSpec.create();

  @Option(
      names = "--sizes",
      description = "Check only that the files exist and have the right sizes.")
  private boolean sizes;

  @Override
  public Integer call() throws InterruptedException {
    OutputOptions output = offline.output();
    return offline.run(
        (store, checkpoint) -> {
          var verifier = new SnapshotVerifier(store, sizes ? Depth.SIZES : Depth.BLOCKS);
          Found found = new Found();
          for (StoredCheckpoint.Task task : checkpoint.tasks()) {
            found.verify(verifier, store, checkpoint, task, sizes);
          }
          verifier.verifyRest().forEach(e -> found.damage.add(String.valueOf(e.getMessage())));
          if (!found.damage.isEmpty() && StoreReader.isGone(store, checkpoint.directory())) {
            throw new NoSuchFileException(checkpoint.directory());
          }
          ObjectNode answer = found.json(checkpoint, checkpoint.tasks().size(), sizes);
          output.show(
              spec,
              answer,
              (tree, look) -> found.damage.isEmpty() ? lines(tree, found) : found.damage);
          if (found.damage.isEmpty()) {
            return ExitCode.OK;
          }
          String lost = found.damagedTasks + " of " + checkpoint.tasks().size() + " tasks";
          throw new CliException(
              ExitCode.FAILED,
              "checkpoint "
                  + checkpoint.metadata().checkpoint()
                  + " is damaged: "
                  + (found.damagedTasks > 0
                      ? lost + " would not restore"
                      : "it can still be restored, because the damage is in parts of its files"
                          + " that it does not use"));
        });
  }

  /** Collects the results of verifying one task after another. */
  private static final class Found {
    private final List<String> damage = new ArrayList<>();
    private int damagedTasks;
    private int blocks;
    private long stateBytes;

    void verify(
        SnapshotVerifier verifier,
        BlobStore store,
        StoredCheckpoint checkpoint,
        StoredCheckpoint.Task task,
        boolean sizes)
        throws IOException {
      try {
        var found = verifier.verify(checkpoint.jobRoot(), task.name(), task.snapshot());
        if (!sizes) {
          checkpoint.checkComplete(store, task);
        }
        stateBytes += found.stateBytes();
        blocks += found.blocks();
      } catch (CorruptSnapshotException e) {
        damagedTasks++;
        damage.add(String.valueOf(e.getMessage()));
      }
    }

    ObjectNode json(StoredCheckpoint checkpoint, int tasks, boolean sizes) {
      ObjectNode json = JsonNodeFactory.instance.objectNode();
      json.put("job", checkpoint.metadata().spec().name());
      json.put("checkpoint", checkpoint.metadata().checkpoint().value());
      json.put("depth", sizes ? "sizes" : "blocks");
      json.put("whole", damage.isEmpty());
      json.put("tasks", tasks);
      json.put("damagedTasks", damagedTasks);
      json.put("blocks", blocks);
      json.put("stateBytes", stateBytes);
      damage.forEach(json.putArray("damage")::add);
      return json;
    }
  }

  private List<String> lines(JsonNode tree, Found found) {
    return List.of(
        "checkpoint "
            + tree.path("checkpoint").asLong()
            + " of job "
            + tree.path("job").asText()
            + " is whole: "
            + tree.path("tasks").asInt()
            + " tasks, "
            + found.blocks
            + " blocks, "
            + Words.bytes(found.stateBytes)
            + (sizes ? " (sizes only)" : ""));
  }
}
