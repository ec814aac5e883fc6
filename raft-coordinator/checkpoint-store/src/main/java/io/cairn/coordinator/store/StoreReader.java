package io.cairn.coordinator.store;

import io.cairn.coordinator.codec.MetadataCodec;
import io.cairn.coordinator.codec.StoredMetadata;
import io.cairn.coordinator.protocol.GivenUp;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.storage.blob.BlobInfo;
import io.cairn.storage.blob.BlobStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Says which checkpoints a blob store has, from its files alone. A checkpoint is named by its
 * directory. Its metadata is in the pending file or in the published one. That of a frequent
 * checkpoint is instead built from the {@linkplain StoredAcks acks in its segments}, or is in a
 * journal of 0.7.0. A checkpoint that a mark has given up does not exist, wherever its metadata is.
 *
 * <p>A reader reads the stored acks, the journals and the marks of a job once, so a checkpoint that
 * it has listed stays readable while the job retires it. To see later changes, take a new reader.
 * Only one thread may use an instance, and its methods block.
 */
public final class StoreReader {
  private static final Pattern IN_JOB =
      Pattern.compile("(?<job>jobs/[0-9]+)/(?:checkpoints/(?<id>[0-9]{1,18})|savepoints/[^/]+)");
  private static final Pattern ID = Pattern.compile("(?:.*[-/])?([0-9]{1,18})");
  private static final Pattern MARK = Pattern.compile("([0-9]{1,18})-([0-9]{1,18})");

  private final BlobStore store;
  private final Map<String, JournalRecord> journals = new HashMap<>();
  private final Map<String, Optional<StoredAcks>> acks = new HashMap<>();
  private final Map<String, List<GivenUp>> marks = new HashMap<>();

  /** What the store shows of a checkpoint. */
  public enum Status {
    /** It has no metadata, or has been given up. */
    ABSENT,
    /** It has a pending file, which a running leader soon publishes or deletes. */
    PENDING,
    /** It is whole without a file of its own, and the store does not show its outcome yet. */
    PENDING_WITHOUT_FILE,
    /** It has completed. */
    COMPLETED
  }

  /**
   * A checkpoint or savepoint in a job's listing. It may have no metadata.
   *
   * @param id the number at the end of the directory's name, or -1 if there is none
   */
  public record Listed(String directory, long id, boolean savepoint) {
    /** Returns the last part of the directory. */
    public String name() {
      return directory.substring(directory.lastIndexOf('/') + 1);
    }
  }

  /** Creates a reader. The caller closes the store. */
  public StoreReader(BlobStore store) {
    this.store = store;
  }

  /** Returns the store, for the files that a checkpoint needs. */
  public BlobStore store() {
    return store;
  }

  /** Returns the ids of the jobs that have a directory, in ascending order. */
  public List<JobId> jobs() throws IOException {
    return store.list("jobs").stream()
        .filter(job -> job.directory() && job.name().matches("[1-9][0-9]{0,17}"))
        .map(job -> new JobId(Long.parseLong(job.name())))
        .sorted()
        .toList();
  }

  /** Returns the checkpoints and savepoints in a job's directory, the newest first. */
  public List<Listed> list(String job) throws IOException {
    // A leader deletes a journal only after it has written the files, so this order misses nothing.
    Set<String> checkpoints = new TreeSet<>();
    journal(job)
        .alive()
        .forEach(
            (id, entry) -> {
              if (entry.hasMetadata()) {
                checkpoints.add(job + "/checkpoints/" + id);
              }
            });
    StoredAcks stored = acks(job);
    checkpoints.addAll(directories(job + "/checkpoints"));
    for (long id : stored == null ? List.<Long>of() : stored.candidates()) {
      String directory = job + "/checkpoints/" + id;
      if (!checkpoints.contains(directory)
          && !isGivenUp(directory)
          && inSegments(directory) != null) {
        checkpoints.add(directory);
      }
    }
    List<Listed> all = new ArrayList<>();
    for (String directory : checkpoints) {
      if (!isGivenUp(directory)) {
        all.add(new Listed(directory, idOf(directory), false));
      }
    }
    for (String directory : directories(job + "/savepoints")) {
      all.add(new Listed(directory, idOf(directory), true));
    }
    all.sort(Comparator.comparingLong(Listed::id).reversed());
    return all;
  }

  private List<String> directories(String parent) throws IOException {
    return store.list(parent).stream().filter(BlobInfo::directory).map(BlobInfo::path).toList();
  }

  private static long idOf(String directory) {
    Matcher id = ID.matcher(directory);
    return id.matches() ? Long.parseLong(id.group(1)) : -1;
  }

  /**
   * Returns the checkpoint from which a job continues exactly if its cluster is lost, or null if it
   * has none. That is the newest one whose output the sinks may have committed. It need not have
   * completed: until the next attempt, its transactions are still prepared, and before that attempt
   * the leader marks it as given up.
   *
   * @throws DamagedMetadataException if that may be a checkpoint whose metadata is damaged
   */
  public @Nullable FoundCheckpoint restorePoint(String job) throws IOException {
    for (Listed listed : list(job)) {
      FoundCheckpoint found = listed.id() < 0 ? null : read(listed.directory());
      if (found != null && mayBeCommitted(found)) {
        return found;
      }
    }
    return null;
  }

  /** Returns whether the job's sinks may have committed their output up to this checkpoint. */
  public boolean mayBeCommitted(FoundCheckpoint found) throws IOException {
    return found.metadata().mayBeCommitted() && !isGivenUp(found.directory());
  }

  /** Returns the status of a checkpoint, without reading a metadata file. */
  public Status status(String directory) throws IOException {
    boolean givenUp = isGivenUp(directory);
    if (givenUp && !isSavepoint(directory)) {
      return Status.ABSENT;
    }
    if (store.exists(StorePaths.metadata(directory))) {
      return Status.COMPLETED;
    }
    Metadata shared = withoutFile(directory);
    if (shared != null && shared.completed()) {
      return Status.COMPLETED;
    }
    if (!givenUp && store.exists(StorePaths.pending(directory))) {
      return Status.PENDING;
    }
    // A leader may have renamed the file meanwhile.
    if (store.exists(StorePaths.metadata(directory))) {
      return Status.COMPLETED;
    }
    return shared == null ? Status.ABSENT : Status.PENDING_WITHOUT_FILE;
  }

  /**
   * Returns whether a checkpoint has left the store by now. Ask this after a failure to read its
   * files, because a checkpoint that was retired meanwhile is not damaged.
   */
  public static boolean isGone(BlobStore store, String directory) throws IOException {
    return new StoreReader(store).status(directory) == Status.ABSENT;
  }

  /**
   * Returns a checkpoint, or null if the store lacks it. A pending file that is torn does not
   * count, because its writer has not finished, and so the checkpoint has not completed.
   *
   * @throws DamagedMetadataException if its metadata cannot be decoded
   */
  public @Nullable FoundCheckpoint read(String directory) throws IOException {
    Metadata file = metadata(directory);
    if (file == null) {
      return null;
    }
    try {
      return new FoundCheckpoint(
          directory,
          MetadataCodec.decode(file.content()),
          MetadataCodec.stampOf(file.content()),
          file.completed());
    } catch (IOException | RuntimeException e) {
      throw new DamagedMetadataException(directory, e);
    }
  }

  /** Returns the stored bytes of a checkpoint's metadata, or null if the store lacks them. */
  public byte @Nullable [] bytes(String directory) throws IOException {
    Metadata file = metadata(directory);
    return file == null ? null : file.content();
  }

  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record Metadata(byte[] content, boolean completed) {}

  private @Nullable Metadata metadata(String directory) throws IOException {
    boolean givenUp = isGivenUp(directory);
    if (givenUp && !isSavepoint(directory)) {
      return null;
    }
    Metadata found = published(directory);
    if (found != null || givenUp) {
      return found;
    }
    Metadata shared = withoutFile(directory);
    if (shared != null && shared.completed()) {
      return shared;
    }
    found = pending(directory);
    found = found == null ? published(directory) : found;
    return found == null ? shared : found;
  }

  private @Nullable Metadata published(String directory) throws IOException {
    byte[] file = WholeFiles.read(store, StorePaths.metadata(directory));
    return file == null ? null : new Metadata(file, true);
  }

  private @Nullable Metadata pending(String directory) throws IOException {
    String path = StorePaths.pending(directory);
    byte[] file = WholeFiles.isListedAsEmpty(store, path) ? null : WholeFiles.read(store, path);
    return file == null || !MetadataCodec.endsWithItsChecksum(file)
        ? null
        : new Metadata(file, false);
  }

  /** Returns whether {@code cairn state import} has made this savepoint, and not a job. */
  public boolean isImported(String directory) throws IOException {
    return store.exists(directory + "/" + StorePaths.IMPORT_MARKER);
  }

  /** Returns the highest id that the job's stored acks, journals and marks know, or else 0. */
  public long lastKnownId(String job) throws IOException {
    StoredAcks stored = acks(job);
    long last = Math.max(journal(job).last(), stored == null ? 0 : stored.lastId());
    for (GivenUp ids : givenUp(job)) {
      last = Math.max(last, ids.last().value());
    }
    return last;
  }

  /** Returns what the marks in a job's directory say. */
  public List<GivenUp> givenUp(String job) throws IOException {
    List<GivenUp> known = marks.get(job);
    if (known == null) {
      known = new ArrayList<>();
      for (BlobInfo file : store.list(StorePaths.marks(job))) {
        Matcher name = MARK.matcher(file.name());
        if (name.matches()) {
          known.add(new GivenUp(id(name.group(1)), id(name.group(2))));
        }
      }
      marks.put(job, known);
    }
    return List.copyOf(known);
  }

  private static CheckpointId id(String digits) {
    return new CheckpointId(Long.parseLong(digits));
  }

  /** A completed savepoint that is given up can still be named, but is never chosen. */
  private boolean isGivenUp(String directory) throws IOException {
    Matcher place = IN_JOB.matcher(directory);
    long id = idOf(directory);
    return place.matches() && id > 0 && covers(givenUp(place.group("job")), id);
  }

  private static boolean isSavepoint(String directory) {
    Matcher place = IN_JOB.matcher(directory);
    return !place.matches() || place.group("id") == null;
  }

  private @Nullable Metadata withoutFile(String directory) throws IOException {
    Matcher place = IN_JOB.matcher(directory);
    if (!place.matches() || place.group("id") == null) {
      return null;
    }
    JournalRecord.Entry entry = journal(place.group("job")).alive().get(idOf(directory));
    return entry != null && entry.hasMetadata()
        ? new Metadata(entry.metadata(), entry.completed())
        : inSegments(directory);
  }

  private @Nullable Metadata inSegments(String checkpoint) throws IOException {
    String job = checkpoint.substring(0, checkpoint.lastIndexOf("/checkpoints/"));
    StoredAcks stored = acks(job);
    if (stored == null) {
      return null;
    }
    List<GivenUp> givenUp = givenUp(job);
    long id = idOf(checkpoint);
    StoredMetadata metadata = stored.metadata(id, newer -> !covers(givenUp, newer));
    return metadata == null
        ? null
        : new Metadata(MetadataCodec.encode(metadata), id < stored.lastId());
  }

  /**
   * Returns null if the job has no stored acks, or has published a checkpoint after all of them.
   */
  private @Nullable StoredAcks acks(String job) throws IOException {
    Optional<StoredAcks> known = acks.get(job);
    if (known == null) {
      StoredAcks stored = new StoredAcks(store, job);
      known =
          stored.lastId() == 0 || isPublishedAfter(job, stored.lastId())
              ? Optional.empty()
              : Optional.of(stored);
      acks.put(job, known);
    }
    return known.orElse(null);
  }

  private boolean isPublishedAfter(String job, long id) throws IOException {
    for (String directory : directories(job + "/checkpoints")) {
      if (idOf(directory) > id
          && !isGivenUp(directory)
          && store.exists(StorePaths.metadata(directory))) {
        return true;
      }
    }
    return false;
  }

  private static boolean covers(List<GivenUp> marks, long id) {
    return marks.stream().anyMatch(ids -> ids.covers(new CheckpointId(id)));
  }

  private JournalRecord journal(String job) throws IOException {
    JournalRecord known = journals.get(job);
    if (known == null) {
      known = Journals.read(store, job);
      journals.put(job, known);
    }
    return known;
  }
}
