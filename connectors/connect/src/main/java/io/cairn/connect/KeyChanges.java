package io.cairn.connect;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.source.SourceRecord;

/**
 * Keeps the records that describe the change of a primary key together, so that no checkpoint is
 * taken between them. Debezium reports such a change as a delete, a tombstone and an insert. All
 * three have the same offset, and a poll may end between them. If a checkpoint were taken there, a
 * restored connector would resume after that offset and lose the insert. This class is not
 * thread-safe.
 */
final class KeyChanges {
  private final boolean insertsFollow;
  private List<SourceRecord> held = List.of();

  KeyChanges(Map<String, String> settings) {
    insertsFollow = !DebeziumSettings.skips(settings, "c");
  }

  /**
   * Returns the records that were held back, followed by the given ones. If the records end with a
   * key change whose insert has not arrived yet, that key change is held back for the next call.
   */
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

  /**
   * Drops the records that are held back, because the connector restarts and will read them again.
   */
  void forget() {
    held = List.of();
  }
}
