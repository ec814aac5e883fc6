package io.cairn.api.files;

import io.cairn.storage.blob.ForeignFile;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Detects files that are renamed or compressed within a watched directory, such as {@code a.csv} to
 * {@code a.csv.done}. It does so by comparing each listing with the previous one. Only the task's
 * thread may use this class.
 */
final class FormerNames {
  private final long settledNanos;
  private Map<String, Listed> listed = Map.of();

  /**
   * A file in the last listing.
   *
   * @param former the name that the file seems to have had, or an empty string if it has had no
   *     other
   */
  private record Listed(ForeignFile file, long sinceNanos, String former) {}

  /** The properties of a file that a rename does not change. */
  private record Stamp(long length, long modifiedMicros) {
    static Stamp of(ForeignFile file) {
      return new Stamp(file.length(), file.modifiedMicros());
    }
  }

  /**
   * Creates the detector.
   *
   * @param settledNanos how long a file must stay unchanged before the source reads it
   */
  FormerNames(long settledNanos) {
    this.settledNanos = settledNanos;
  }

  /** Compares the next listing with the previous one. */
  void update(List<ForeignFile> there, long now) {
    Map<String, Listed> next = new HashMap<>();
    for (ForeignFile file : there) {
      Listed before = listed.get(file.path());
      if (before != null) {
        long since = before.file.equals(file) ? before.sinceNanos : now;
        next.put(file.path(), new Listed(file, since, before.former));
      }
    }
    Map<Stamp, String> vanished = new HashMap<>();
    listed.forEach(
        (path, one) -> {
          boolean timed = one.file.modifiedMicros() != ForeignFile.UNKNOWN_TIME;
          if (!next.containsKey(path) && timed && one.file.length() > 0 && isSettled(one, now)) {
            vanished.put(Stamp.of(one.file), path);
          }
        });
    for (ForeignFile file : there) {
      if (!next.containsKey(file.path())) {
        String plain = LogNames.withoutCompression(file.path());
        String former = isSettled(plain, now) ? plain : vanished.getOrDefault(Stamp.of(file), "");
        next.put(file.path(), new Listed(file, now, former));
      }
    }
    listed = next;
  }

  private boolean isSettled(String path, long now) {
    Listed one = listed.get(path);
    return one != null && isSettled(one, now);
  }

  private boolean isSettled(Listed one, long now) {
    return now - one.sinceNanos >= settledNanos;
  }

  /** Returns the name that a file in the last listing seems to have had before. */
  Optional<String> of(String path) {
    return Optional.ofNullable(listed.get(path)).map(Listed::former).filter(one -> !one.isEmpty());
  }
}
