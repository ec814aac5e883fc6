package io.cairn.cli.state;

import io.cairn.cli.offline.StoredCheckpoint;
import io.cairn.cli.terminal.Words;
import io.cairn.coordinator.store.StoreReader;
import io.cairn.statereader.InspectException;
import io.cairn.statereader.KeyRows;
import io.cairn.statereader.OperatorReader;
import io.cairn.statereader.StateLayout;
import io.cairn.statereader.StoredOperator;
import io.cairn.statereader.rows.KeyTraces;
import io.cairn.statereader.values.JsonText;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.snapshot.BlockCopies;
import io.cairn.storage.snapshot.SegmentContents;
import io.cairn.storage.snapshot.SnapshotReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Searches the files of jobs for one key. Only one thread may use an instance.
 *
 * <p>It first looks the key up in each checkpoint, which also shows how the key is serialized. It
 * then searches all files in the segments for {@linkplain KeyTraces traces}, including the files
 * that no checkpoint lists. Whatever it cannot read, it reports, so that an empty result is proof.
 */
final class KeySearch {
  /** How often the checkpoints of a job are listed, if the job deletes them during the search. */
  private static final int MAX_LISTINGS = 20;

  /** What a checkpoint has of the key. */
  enum Holds {
    STATE("state"),
    DELETED_ROWS("deleted rows"),
    SHARED_SEGMENT("shared segment");

    private final String words;

    Holds(String words) {
      this.words = words;
    }

    String words() {
      return words;
    }
  }

  /**
   * A place that holds the key.
   *
   * @param checkpoint null for segments to which no checkpoint refers
   * @param root the directory of the job, or of the savepoint
   */
  record Holder(long job, String root, @Nullable StoredCheckpoint checkpoint, Holds holds) {}

  private final String key;
  private final @Nullable String operator;
  private final Set<KeyTraces> traces = new LinkedHashSet<>();

  /** The state stores of operators that are not searched. */
  private final Set<UUID> otherWriters = new HashSet<>();

  private final Set<String> notSearched = new LinkedHashSet<>();
  private @Nullable InspectException misfit;
  private int searched;

  KeySearch(String key, @Nullable String operator) {
    this.key = key;
    this.operator = operator;
  }

  /** Returns the number of checkpoints and savepoints that were searched. */
  int searched() {
    return searched;
  }

  /** Returns a sentence for each place in which the key may be although it was not found. */
  Set<String> notSearched() {
    return notSearched;
  }

  /** Refuses a search that no operator could answer, because its empty result would mislead. */
  void checkKey() {
    if (traces.isEmpty() && searched > 0) {
      throw misfit != null
          ? misfit
          : new InspectException(
              operator == null
                  ? "the checkpoints have no keyed state"
                  : "no checkpoint has keyed state of an operator '" + operator + "'");
    }
  }

  /** Searches the files of one job. {@code shown} is the store's root with a closing slash. */
  List<Holder> search(BlobStore store, String shown, StoredJob first) throws IOException {
    StoredJob job = first;
    Map<StoredCheckpoint, Holds> found = new LinkedHashMap<>();
    for (int listing = 1; !lookUpAll(store, shown, job, found); listing++) {
      if (listing == MAX_LISTINGS) {
        notSearched.add("job-" + job.id() + " deletes its checkpoints faster than they are read");
        break;
      }
      job = StoredJob.read(store, job.id());
    }
    searched += job.checkpoints().size();
    job.damaged().forEach(path -> notSearched.add(shown + path + " has damaged metadata"));
    List<Holder> holders = new ArrayList<>();
    for (String root : job.roots()) {
      List<StoredCheckpoint> own =
          job.checkpoints().stream().filter(one -> one.jobRoot().equals(root)).toList();
      // A savepoint has its segments to itself, so they can add nothing once it holds the key.
      boolean known = !own.isEmpty() && !root.equals("jobs/" + job.id());
      Set<String> segments =
          known && found.containsKey(own.get(0)) ? Set.of() : segments(store, shown, root);
      Set<String> unreferenced = new HashSet<>(segments);
      for (StoredCheckpoint one : own) {
        Set<String> used = new HashSet<>();
        one.tasks().forEach(task -> used.addAll(task.snapshot().segments()));
        unreferenced.removeAll(used);
        Holds holds = found.get(one);
        if (holds != null || used.stream().anyMatch(segments::contains)) {
          holders.add(
              new Holder(job.id(), root, one, holds == null ? Holds.SHARED_SEGMENT : holds));
        }
      }
      if (anyExists(store, root, unreferenced)) {
        holders.add(new Holder(job.id(), root, null, Holds.DELETED_ROWS));
      }
    }
    return holders;
  }

  /** Returns false if the job has deleted its newest checkpoint meanwhile. */
  private boolean lookUpAll(
      BlobStore store, String shown, StoredJob job, Map<StoredCheckpoint, Holds> found)
      throws IOException {
    boolean newest = true;
    for (StoredCheckpoint checkpoint : job.checkpoints()) {
      String directory = checkpoint.directory();
      try {
        for (StoredOperator stored : checkpoint.operators()) {
          Holds holds = lookUp(store, stored);
          if (holds != null) {
            found.merge(checkpoint, holds, (one, other) -> one == Holds.STATE ? one : other);
          }
        }
      } catch (IOException e) {
        if (!StoreReader.isGone(store, directory)) {
          notSearched.add(shown + directory + " cannot be read: " + e.getMessage());
        } else if (newest) {
          return false;
        }
      }
      newest &= checkpoint.metadata().kind().isSavepoint();
    }
    return true;
  }

  private @Nullable Holds lookUp(BlobStore store, StoredOperator stored) throws IOException {
    try (OperatorReader reader = new OperatorReader(store, stored, BlockCopies.none(), Map.of())) {
      byte[] bytes = serializedKey(reader);
      if (bytes == null) {
        for (int instance = 0; instance < stored.tasks().size(); instance++) {
          otherWriters.addAll(
              SegmentContents.writers(
                  store,
                  stored.jobRoot(),
                  stored.tasks().get(instance),
                  stored.taskName(instance)));
        }
        return null;
      }
      traces.add(KeyTraces.of(bytes, stored.keyGroups()));
      for (StateLayout state : reader.keyedStates()) {
        if (new KeyRows(reader, state, bytes).next()) {
          return Holds.STATE;
        }
      }
      return hasTraces(reader, bytes) ? Holds.DELETED_ROWS : null;
    }
  }

  /** Searches all tasks, because a rescale leaves rows in the files of other tasks. */
  static boolean hasTraces(OperatorReader reader, byte[] key) throws IOException {
    KeyTraces wanted = KeyTraces.of(key, reader.operator().keyGroups());
    for (int instance = 0; instance < reader.operator().tasks().size(); instance++) {
      if (reader.task(instance).rows().has(wanted)) {
        return true;
      }
    }
    return false;
  }

  private byte @Nullable [] serializedKey(OperatorReader reader) throws IOException {
    String id = reader.operator().id();
    if (operator != null && JsonText.meant(operator, List.of(id)) == null) {
      return null;
    }
    try {
      return reader.parseKey(key);
    } catch (InspectException e) {
      if (!reader.keyedStates().isEmpty()) {
        misfit = e;
        if (!reader.hasReadableKeys() || reader.keys().hasOpaqueParts()) {
          notSearched.add("the keys of " + id + " can be read only by the job's own code");
        }
      }
      return null;
    }
  }

  /** Returns the segments of a directory that have a trace of the key. */
  private Set<String> segments(BlobStore store, String shown, String root) throws IOException {
    Set<String> found = new HashSet<>();
    try (SnapshotReader reader = new SnapshotReader(store, root, BlockCopies.none())) {
      SegmentContents contents = SegmentContents.read(store, root, reader);
      long unknown = contents.unknownBytes().values().stream().mapToLong(Long::longValue).sum();
      for (SegmentContents.Member member : contents.files()) {
        // Small states of all operators have the same writer, so only SST files can be told apart.
        if (member.file().immutable() && otherWriters.contains(member.file().writer())) {
          continue;
        }
        try {
          if (traces.isEmpty()) {
            unknown += member.file().length();
          } else if (!found.containsAll(member.segments()) && hasTraces(member)) {
            found.addAll(member.segments());
          }
        } catch (IOException e) {
          unknown += anyExists(store, root, member.segments()) ? member.file().length() : 0;
        }
      }
      if (unknown > 0) {
        notSearched.add(
            "%s in %s%s/segments are parts of files that are replaced, unfinished or damaged"
                .formatted(Words.bytes(unknown), shown, root));
      }
    }
    return found;
  }

  private boolean hasTraces(SegmentContents.Member member) throws IOException {
    for (KeyTraces one : traces) {
      if (one.areIn(member.file().name(), member.content())) {
        return true;
      }
    }
    return false;
  }

  private static boolean anyExists(BlobStore store, String root, Set<String> segments)
      throws IOException {
    for (String segment : segments) {
      if (store.exists(root + "/" + segment)) {
        return true;
      }
    }
    return false;
  }
}
