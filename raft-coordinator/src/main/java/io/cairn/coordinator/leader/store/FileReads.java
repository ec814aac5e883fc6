package io.cairn.coordinator.leader.store;

import io.cairn.coordinator.store.SegmentCheck;
import io.cairn.storage.blob.BlobInput;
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
 * Proves that the segments and jars that jobs need can be read. A listing does not prove that: it
 * also shows files that are damaged, archived or forbidden.
 *
 * <p>Each round reads the last bytes of many files, and verifies the checksums of a few. The files
 * wait for each of these two checks in a queue, and new ones join at its end. So the cost of a
 * round is bounded, and new files cannot keep an old one from its turn. Files with a known defect
 * have a third queue with limits of its own, so they delay no other file. Only one thread at a time
 * may use this class.
 */
final class FileReads {
  /** The most files whose end is read in a round. Each costs two small requests on S3. */
  static final int MAX_PROBED = 256;

  /** The most files of one queue that are verified in a round. */
  static final int MAX_VERIFIED = 32;

  /**
   * A round verifies no further file of a queue after this many bytes. A segment usually has at
   * most 127 MiB, so less than 255 MiB are read for the queue.
   */
  static final long VERIFIED_BYTES = 128L << 20;

  /** A pass ends after this many failures other than denials, because each can take a minute. */
  private static final int MAX_FAILURES = 3;

  private static final Logger log = LoggerFactory.getLogger(FileReads.class);

  private final BlobStore store;
  private final Random random;
  private final long verifiedBytes;
  private final Set<String> toProbe = new LinkedHashSet<>();
  private final Set<String> toVerify = new LinkedHashSet<>();
  private final Set<String> toRecheck = new LinkedHashSet<>();

  /** The files that could not be read in the last round, for a reason that may pass. */
  private Set<String> doubted = Set.of();

  /**
   * Creates an instance.
   *
   * @param random orders the files that join the queues together, so that successive leaders do not
   *     all begin with the same ones
   * @param verifiedBytes see {@link #VERIFIED_BYTES}
   */
  FileReads(BlobStore store, Random random, long verifiedBytes) {
    this.store = store;
    this.random = random;
    this.verifiedBytes = verifiedBytes;
  }

  static String missing(String path) {
    return "something outside Cairn has deleted " + path;
  }

  static String damaged(String path) {
    return "something outside Cairn has damaged " + path;
  }

  /** Returns the message of a {@linkplain StoreTrouble#isDenial denial}, which names its cause. */
  static String denied(IOException denial) {
    String error = String.valueOf(denial.getMessage());
    return StoreTrouble.behind(denial).isPresent()
        ? error
        : StoreTrouble.ACCESS_DENIED.cause() + ": " + error;
  }

  /**
   * Makes one round, and returns for each file with a defect why it is of no use.
   *
   * @param needed the paths of the jars, and of the segments that the store lists
   * @param known the defects that were found earlier. Each stays until its file is sound again.
   */
  Map<String, String> round(Set<String> needed, Map<String, String> known) {
    Map<String, String> defects = new HashMap<>(known);
    new Pass(defects).verifyNext(toRecheck, known.keySet());
    Set<String> others = new LinkedHashSet<>(needed);
    others.removeAll(known.keySet());
    Pass pass = new Pass(defects);
    doubted.stream().filter(others::contains).forEach(path -> pass.check(path, true));
    pass.verifyNext(toVerify, others);
    for (String path : next(toProbe, others, MAX_PROBED)) {
      if (!pass.isOver()) {
        pass.check(path, false);
        moveToEnd(toProbe, path);
      }
    }
    doubted = pass.failed;
    return defects;
  }

  /** Brings a queue up to date, and returns its first files. */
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

  /** The checks of one round that share their limits. */
  private final class Pass {
    private final Map<String, String> defects;
    private final Set<String> checked = new HashSet<>();
    private final Set<String> failed = new HashSet<>();
    private long bytes;

    Pass(Map<String, String> defects) {
      this.defects = defects;
    }

    boolean isOver() {
      return failed.size() >= MAX_FAILURES;
    }

    void verifyNext(Set<String> queue, Set<String> needed) {
      for (String path : next(queue, needed, MAX_VERIFIED)) {
        if (bytes < verifiedBytes && !isOver()) {
          check(path, true);
          moveToEnd(queue, path);
        }
      }
    }

    /** Checks a whole file or only its end, unless this pass has checked the file already. */
    void check(String path, boolean whole) {
      if (isOver() || !checked.add(path)) {
        return;
      }
      try (BlobInput file = store.open(path)) {
        boolean passes = whole ? isSound(path, file) : isComplete(path, file);
        bytes += whole ? file.length() : 0;
        if (passes) {
          defects.remove(path);
        } else {
          defects.put(path, damaged(path));
        }
      } catch (NoSuchFileException | FileNotFoundException e) {
        // The leader has probably deleted a segment since the listing. The next listing tells.
        if (JarCheck.isJar(path)) {
          defects.put(path, missing(path));
        }
      } catch (IOException e) {
        failed(path, e);
      }
    }

    /**
     * A denial is a defect at once. An error that may concern only this file, such as a lost block
     * of HDFS, is one if it happens in two rounds. Throttling and bad credentials are none.
     */
    private void failed(String path, IOException failure) {
      if (StoreTrouble.isDenial(failure)) {
        defects.put(path, denied(failure));
        return;
      }
      failed.add(path);
      String error = String.valueOf(failure.getMessage());
      Optional<StoreTrouble> ofWholeStore =
          StoreTrouble.behind(failure)
              .filter(
                  trouble ->
                      trouble != StoreTrouble.UNAVAILABLE && trouble != StoreTrouble.UNKNOWN_HOST);
      if (ofWholeStore.isEmpty() && (doubted.contains(path) || defects.containsKey(path))) {
        defects.put(path, path + " cannot be read: " + error);
      } else {
        log.warn("{} could not be read, and is tried again: {}", path, failure.toString());
      }
    }
  }

  private static boolean isSound(String path, BlobInput file) throws IOException {
    return JarCheck.isJar(path) ? JarCheck.isSound(path, file) : SegmentCheck.isSound(file);
  }

  private static boolean isComplete(String path, BlobInput file) throws IOException {
    return JarCheck.isJar(path) ? JarCheck.hasEnd(file) : SegmentCheck.hasEnd(file);
  }
}
