package io.cairn.coordinator.store;

import io.cairn.storage.blob.BlobInfo;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.snapshot.AckRecord;
import io.cairn.storage.snapshot.AckRecords;
import io.cairn.storage.snapshot.StoredSnapshot;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds the {@linkplain AckRecord stored acks} in the segments of one job. It lists the segments
 * once, and reads only the ends of a few. Only one thread may use an instance, and its methods
 * block.
 */
final class AckSegments {
  /** A name has the first checkpoint, then the attempt and the agent, and then a UUID. */
  private static final Pattern NAME =
      Pattern.compile(
          "([0-9]{1,18})-(.+?)(?:-[0-9a-f-]{36})?" + Pattern.quote(AckRecord.MARK) + ".*");

  private final Set<String> listed = new HashSet<>();

  /** The segments of a single checkpoint, by its id. */
  private final NavigableMap<Long, List<AckRecords>> closed = new TreeMap<>();

  /** For each writer, its open segments by their first checkpoint. It appends only to the last. */
  private final Map<String, NavigableMap<Long, List<AckRecords>>> open = new TreeMap<>();

  AckSegments(BlobStore store, String job) throws IOException {
    for (BlobInfo file : store.list(job + "/segments")) {
      String segment = "segments/" + file.name();
      listed.add(segment);
      Matcher name = NAME.matcher(file.name());
      if (name.matches()) {
        (StoredSnapshot.isOpenSegment(segment)
                ? open.computeIfAbsent(name.group(2), writer -> new TreeMap<>())
                : closed)
            .computeIfAbsent(Long.parseLong(name.group(1)), id -> new ArrayList<>())
            .add(new AckRecords(store, job, segment));
      }
    }
  }

  /** Returns whether the listing has all segments of a snapshot. */
  boolean hasFilesOf(StoredSnapshot snapshot) {
    return listed.containsAll(snapshot.segments());
  }

  /** Returns a record of the highest checkpoint that has any, or null. */
  @Nullable AckRecord newest() throws IOException {
    AckRecord newest = newestIn(closed, null);
    for (NavigableMap<Long, List<AckRecords>> ofWriter : open.values()) {
      newest = newestIn(ofWriter, newest);
    }
    return newest;
  }

  private static @Nullable AckRecord newestIn(
      NavigableMap<Long, List<AckRecords>> segments, @Nullable AckRecord known) throws IOException {
    AckRecord newest = known;
    for (List<AckRecords> ofId : segments.descendingMap().values()) {
      boolean any = false;
      for (AckRecords segment : ofId) {
        AckRecord last = segment.last();
        if (last != null) {
          any = true;
          newest = newest == null || last.checkpointId() > newest.checkpointId() ? last : newest;
        }
      }
      if (any) {
        break;
      }
    }
    return newest;
  }

  /** Returns all records of a checkpoint. A task is in several if a write was repeated. */
  List<AckRecord> of(long id) throws IOException {
    List<AckRecords> segments = new ArrayList<>(closed.getOrDefault(id, List.of()));
    for (NavigableMap<Long, List<AckRecords>> ofWriter : open.values()) {
      segments.addAll(ofWriter.getOrDefault(id, List.of()));
      Map.Entry<Long, List<AckRecords>> earlier = ofWriter.lowerEntry(id);
      segments.addAll(earlier == null ? List.of() : earlier.getValue());
    }
    List<AckRecord> records = new ArrayList<>();
    for (AckRecords segment : segments) {
      records.addAll(segment.of(id));
    }
    return records;
  }
}
