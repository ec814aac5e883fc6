package io.cairn.coordinator.leader;

import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.StoreTrouble;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Proves that the listed segments can be read. A listing does not prove that: it also shows files
 * that are damaged, archived or forbidden.
 *
 * <p>Each round reads the last bytes of many segments, and verifies the checksums of a few. The
 * segments wait for each of these two checks in a queue, and new ones join at its end. So the cost
 * of a round is bounded, and new segments cannot keep an old one from its turn. Only one thread at
 * a time may use this class.
 */
final class SegmentReads {

  /** The most segments whose end is read in a round. Each costs two small requests on S3. */
  static final int MAX_PROBED = 256;

  /** The most segments that are verified in a round. */
  static final int MAX_VERIFIED = 32;

  /**
   * A round verifies no further segment after this many bytes. A segment has at most 127 MiB, so
   * this check reads less than 255 MiB.
   */
  private static final long VERIFIED_BYTES = 128L << 20;

  /** A round ends after this many unexplained failures, because each can take a minute. */
  private static final int MAX_FAILURES = 3;

  private static final Logger log = LoggerFactory.getLogger(SegmentReads.class);

  private final BlobStore store;
  private final Random random;
  private final Set<String> toProbe = new LinkedHashSet<>();
  private final Set<String> toVerify = new LinkedHashSet<>();

  /** The segments that could not be read in the last round, for a reason that may pass. */
  private Set<String> doubted = Set.of();

  /**
   * Why a segment is of no use.
   *
   * @param readError the error with which it cannot be read; empty if its content is damaged
   */
  record Defect(String readError) {
    static final Defect DAMAGED = new Defect("");
  }

  private interface Check {
    boolean passes(BlobStore store, String path) throws IOException;
  }

  /**
   * Creates an instance.
   *
   * @param random orders the segments that join the queues together, so that successive leaders do
   *     not all begin with the same ones
   */
  SegmentReads(BlobStore store, Random random) {
    this.store = store;
    this.random = random;
  }

  /**
   * Makes one round, and returns the defects by path.
   *
   * @param lengths the lengths of all needed segments that the store lists, by path
   * @param known the defects that were found earlier. Each stays until its segment is sound again.
   */
  Map<String, Defect> round(Map<String, Long> lengths, Map<String, Defect> known) {
    Round round = new Round(known);
    for (String path : lengths.keySet()) {
      if (known.containsKey(path) || doubted.contains(path)) {
        round.verify(path);
      }
    }
    long bytes = 0;
    for (String path : next(toVerify, lengths.keySet(), MAX_VERIFIED)) {
      if (bytes < VERIFIED_BYTES && !round.isOver()) {
        bytes += lengths.getOrDefault(path, 0L);
        round.verify(path);
        moveToEnd(toVerify, path);
      }
    }
    for (String path : next(toProbe, lengths.keySet(), MAX_PROBED)) {
      if (!round.isOver()) {
        round.check(path, SegmentCheck::isComplete);
        moveToEnd(toProbe, path);
      }
    }
    doubted = round.failed;
    return round.defects;
  }

  /** Brings a queue up to date, and returns its first segments. */
  private List<String> next(Set<String> queue, Set<String> needed, int most) {
    queue.retainAll(needed);
    List<String> added = new ArrayList<>(needed);
    added.removeIf(queue::contains);
    Collections.shuffle(added, random);
    queue.addAll(added);
    return queue.stream().limit(most).toList();
  }

  private static void moveToEnd(Set<String> queue, String path) {
    queue.remove(path);
    queue.add(path);
  }

  private final class Round {
    private final Map<String, Defect> defects;
    private final Set<String> checked = new HashSet<>();
    private final Set<String> failed = new HashSet<>();

    Round(Map<String, Defect> known) {
      this.defects = new HashMap<>(known);
    }

    boolean isOver() {
      return failed.size() >= MAX_FAILURES;
    }

    void verify(String path) {
      check(path, SegmentCheck::isSound);
    }

    /** Checks a segment, unless this round has checked it already. */
    void check(String path, Check check) {
      if (isOver() || !checked.add(path)) {
        return;
      }
      try {
        if (check.passes(store, path)) {
          defects.remove(path);
        } else {
          defects.put(path, Defect.DAMAGED);
        }
      } catch (NoSuchFileException | FileNotFoundException e) {
        // The leader has probably deleted the segment since the listing. The next listing tells.
      } catch (IOException e) {
        failed(path, e);
      }
    }

    /**
     * A denial is a defect at once. An error of unknown cause, such as a lost block of HDFS, is one
     * if it happens in two rounds. Troubles of the whole store, such as throttling, are none.
     */
    private void failed(String path, IOException failure) {
      String error = String.valueOf(failure.getMessage());
      Optional<StoreTrouble> named = StoreTrouble.namedIn(error);
      if (StoreTrouble.isDenial(failure)) {
        String cause = named.isPresent() ? "" : StoreTrouble.ACCESS_DENIED.cause() + ": ";
        defects.put(path, new Defect(cause + error));
      } else if (named.isEmpty() && (doubted.contains(path) || defects.containsKey(path))) {
        defects.put(path, new Defect(path + " cannot be read: " + error));
        failed.add(path);
      } else {
        log.warn("{} could not be read, and is tried again: {}", path, failure.toString());
        failed.add(path);
      }
    }
  }
}
