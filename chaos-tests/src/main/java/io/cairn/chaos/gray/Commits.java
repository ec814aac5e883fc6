package io.cairn.chaos.gray;

import io.cairn.chaos.workload.RecordLedger;
import io.cairn.chaos.workload.SinkFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/**
 * Tells from the committed files of one job when its output went on. A task of the sink commits one
 * file for each checkpoint. All times are those of this machine's wall clock.
 */
record Commits(List<Commit> files) {
  /**
   * Commits come at the usual pace if they are closer than this, which is less than a slow sync.
   */
  private static final long USUAL_GAP_MILLIS = 4_000;

  /** So many such gaps must follow each other, because a backlog is also committed quickly. */
  private static final int USUAL_GAPS = 3;

  /** A file, which was written during its checkpoint and renamed after it. */
  record Commit(int task, long writtenMillis, long committedMillis) {}

  static Commits read(Path directory) throws IOException {
    List<Commit> files = new ArrayList<>();
    for (Path file : SinkFiles.finishedFiles(directory)) {
      files.add(
          new Commit(
              Integer.parseInt(String.valueOf(file.getFileName()).split("\\.", -1)[2]),
              Files.getLastModifiedTime(file).toMillis(),
              ((FileTime) Files.getAttribute(file, "unix:ctime")).toMillis()));
    }
    return new Commits(files);
  }

  /** Returns when every task had committed a file that was written after the given time. */
  OptionalLong resumedAfter(long millis, boolean atUsualPace) {
    long latest = 0;
    for (int task = 0; task < RecordLedger.PARALLELISM; task++) {
      LongStream times = times(task, file -> file.writtenMillis() >= millis);
      OptionalLong first = atUsualPace ? firstAtUsualPace(times.toArray()) : times.findFirst();
      if (first.isEmpty()) {
        return first;
      }
      latest = Math.max(latest, first.getAsLong());
    }
    return OptionalLong.of(latest);
  }

  private static OptionalLong firstAtUsualPace(long[] times) {
    int gaps = 0;
    for (int i = 1; i < times.length; i++) {
      gaps = times[i] - times[i - 1] < USUAL_GAP_MILLIS ? gaps + 1 : 0;
      if (gaps == USUAL_GAPS) {
        return OptionalLong.of(times[i - USUAL_GAPS + 1]);
      }
    }
    return OptionalLong.empty();
  }

  /** Returns the longest time for which a task committed nothing, from the given time until now. */
  long longestPauseMillis(long fromMillis, long nowMillis) {
    long longest = 0;
    for (int task = 0; task < RecordLedger.PARALLELISM; task++) {
      long last = fromMillis;
      for (long time : times(task, file -> file.committedMillis() >= fromMillis).toArray()) {
        longest = Math.max(longest, time - last);
        last = time;
      }
      longest = Math.max(longest, nowMillis - last);
    }
    return longest;
  }

  private LongStream times(int task, Predicate<Commit> wanted) {
    return files.stream()
        .filter(wanted.and(file -> file.task() == task))
        .mapToLong(Commit::committedMillis)
        .sorted();
  }
}
