package io.cairn.cli.offline;

import io.cairn.agent.Directories;
import io.cairn.cli.terminal.Words;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.snapshot.RestoreRequest;
import io.cairn.storage.snapshot.SnapshotRestore;
import io.cairn.storage.state.StateInspector;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * Downloads a task's snapshot into a temporary directory, and prints its states or keys. Only one
 * thread may use an instance.
 */
final class TaskStates {
  private final BlobStore store;
  private final String jobRoot;
  private final PrintWriter out;

  TaskStates(BlobStore store, String jobRoot, PrintWriter out) {
    this.store = store;
    this.jobRoot = jobRoot;
    this.out = out;
  }

  /**
   * Prints a list of the task's keyed states. If {@code keysOf} is the name of a state, prints the
   * first keys of that state instead.
   */
  void show(StoredCheckpoint.Task task, @Nullable String keysOf, int limit) throws IOException {
    Path directory = Files.createTempDirectory("cairn-inspect");
    try {
      Path target = directory.resolve("task");
      new SnapshotRestore(store)
          .restore(new RestoreRequest(jobRoot, task.name(), task.snapshot(), target, null));
      out.println();
      out.println("task " + task.name());
      if (!StateInspector.hasKeyedState(target)) {
        out.println("  no keyed state");
        return;
      }
      try (StateInspector states = StateInspector.open(target)) {
        if (keysOf == null) {
          showStates(states);
        } else {
          showKeys(states, keysOf, limit);
        }
      }
    } finally {
      Directories.delete(directory);
    }
  }

  private void showStates(StateInspector states) throws IOException {
    for (StateInspector.Found found : states.states()) {
      out.println(
          "  "
              + found.name()
              + "  "
              + found.schema()
              + "  "
              + Words.bytes(found.bytes())
              + "  "
              + found.rows()
              + " rows");
    }
  }

  private void showKeys(StateInspector states, String keysOf, int limit) throws IOException {
    for (StateInspector.FoundKey found : states.keys(keysOf, limit)) {
      out.println("  group " + found.keyGroup() + "  " + readable(found.key().toByteArray()));
    }
  }

  /** Formats a key as text if it is printable ASCII, and in hexadecimal otherwise. */
  private static String readable(byte[] key) {
    StringBuilder text = new StringBuilder();
    for (byte b : key) {
      if (b < ' ' || b > '~') {
        return "0x" + HexFormat.of().formatHex(key);
      }
      text.append((char) b);
    }
    return "\"" + text + "\"";
  }
}
