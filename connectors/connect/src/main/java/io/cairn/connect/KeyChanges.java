package io.cairn.connect;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.source.SourceRecord;

/**
 * Keeps the records of a changed primary key in one batch. Debezium reports such a change as a
 * delete, a tombstone and an insert, all with the same offset, and a poll may end between them. If
 * a checkpoint came there, the connector would go on behind that offset and lose the insert. Of one
 * thread.
 */
final class KeyChanges {
  private final boolean insertsFollow;
  private List<SourceRecord> held = List.of();

  KeyChanges(Map<String, String> settings) {
    insertsFollow = !DebeziumSettings.skips(settings, "c");
  }

  /** What was held back and these records, without a key change whose insert is still to come. */
  List<SourceRecord> whole(List<SourceRecord> read) {
    if (read.isEmpty() || !insertsFollow) {
      return read;
    }
    List<SourceRecord> all = read;
    if (!held.isEmpty()) {
      all = new ArrayList<>(held);
      all.addAll(read);
      held = List.of();
    }
    int last = all.size() - 1;
    while (last > 0
        && (all.get(last).value() == null || DebeziumRecords.isHeartbeat(all.get(last)))) {
      last--;
    }
    if (!DebeziumRecords.beginsKeyChange(all.get(last))) {
      return all;
    }
    held = List.copyOf(all.subList(last, all.size()));
    return all.subList(0, last);
  }

  /** Drops what is held back, because the connector begins again and will read it anew. */
  void forget() {
    held = List.of();
  }
}
