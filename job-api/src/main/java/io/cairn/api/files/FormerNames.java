package io.cairn.api.files;

import io.cairn.storage.blob.ForeignFile;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Notices files that are renamed or compressed inside a watched directory, such as {@code a.csv} to
 * {@code a.csv.done}, by comparing each listing with the one before. Of the task's thread.
 */
final class FormerNames {
  private final long settledNanos;
  private Map<String, Listed> listed = Map.of();

  /**
   * @param former the name that the file seems to have had; empty if it came under this one
   */
  private record Listed(ForeignFile file, long sinceNanos, String former) {}

  /** What a rename leaves as it is. */
  private record Stamp(long length, long modifiedMicros) {
    static Stamp of(ForeignFile file) {
      return new Stamp(file.length(), file.modifiedMicros());
    }
  }

  /**
   * @param settledNanos a file that was there for a shorter time cannot have been read
   */
  FormerNames(long settledNanos) {
    this.settledNanos = settledNanos;
  }

  /** Takes the next listing. */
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
        String plain = LogNames.unpacked(file.path());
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

  /** The name that a file of the last listing seems to have had. */
  Optional<String> of(String path) {
    return Optional.ofNullable(listed.get(path)).map(Listed::former).filter(one -> !one.isEmpty());
  }
}
