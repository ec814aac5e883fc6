package io.cairn.flink.adapter.savepoint;

import io.cairn.flink.adapter.state.KeyedStateWriter;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.apache.flink.core.fs.FSDataInputStream;
import org.apache.flink.core.memory.DataInputView;
import org.apache.flink.core.memory.DataInputViewStreamWrapper;
import org.apache.flink.core.memory.DataOutputSerializer;
import org.apache.flink.runtime.state.KeyGroupsStateHandle;
import org.apache.flink.runtime.state.RegisteredPriorityQueueStateBackendMetaInfo;
import org.apache.flink.streaming.api.operators.InternalTimersSnapshot;
import org.apache.flink.streaming.api.operators.InternalTimersSnapshotReaderWriters;
import org.apache.flink.streaming.api.operators.TimerHeapInternalTimer;
import org.apache.flink.streaming.api.operators.TimerSerializer;

/**
 * Imports the timers that Flink's RocksDB backend has kept on the heap, as it does with {@code
 * state.backend.rocksdb.timer-service.factory: heap}. A checkpoint has them as raw keyed state. The
 * timers of one key group are in memory at a time.
 *
 * <pre>
 * group   = magic number (4 bytes), version (4), count (4), service...
 * service = name, serializers, event time timers, processing time timers
 * </pre>
 */
final class HeapTimersFile {
  private static final int VERSION = 2;
  private static final byte[] START =
      ByteBuffer.allocate(2 * Integer.BYTES).putInt(0xF1CD859F).putInt(VERSION).array();

  // Flink names the two queues of a timer service by these prefixes and the name of the service.
  private static final String EVENT_TIME = "_timer_state/event_";
  private static final String PROCESSING_TIME = "_timer_state/processing_";

  private static final int USUAL_BYTES = 128;
  private static final byte[] NO_VALUE = {};

  private final KeyedTarget target;
  private final Map<String, Queue> queues = new HashMap<>();
  private final DataOutputSerializer key = new DataOutputSerializer(USUAL_BYTES);

  private record Queue(
      TimerSerializer<Object, Object> serializer, KeyedStateWriter.Entries table) {}

  private HeapTimersFile(KeyedTarget target) {
    this.target = target;
  }

  /** Returns whether raw keyed state consists of timers, and not of an operator's own bytes. */
  static boolean matches(KeyGroupsStateHandle handle) throws IOException {
    // Flink writes every key group of its timers. A missing key group has a negative offset.
    long offset = handle.getOffsetForKeyGroup(handle.getKeyGroupRange().getStartKeyGroup());
    if (offset < 0) {
      return false;
    }
    try (FSDataInputStream file = handle.openInputStream()) {
      file.seek(offset);
      return readStart(file);
    }
  }

  private static boolean readStart(InputStream group) throws IOException {
    return Arrays.equals(START, group.readNBytes(START.length));
  }

  /** Copies the key groups of a handle. */
  static void read(KeyGroupsStateHandle handle, KeyedTarget target) throws IOException {
    HeapTimersFile reader = new HeapTimersFile(target);
    try (FSDataInputStream file = handle.openInputStream()) {
      for (int group : handle.getKeyGroupRange()) {
        file.seek(handle.getOffsetForKeyGroup(group));
        InputStream bytes = new BufferedInputStream(file);
        if (!readStart(bytes)) {
          throw new IOException("the file is damaged: it lacks the timers of key group " + group);
        }
        reader.copyGroup(new DataInputViewStreamWrapper(bytes), group);
      }
    }
  }

  private void copyGroup(DataInputView in, int group) throws IOException {
    for (int left = in.readInt(); left > 0; left--) {
      String name = in.readUTF();
      InternalTimersSnapshot<Object, Object> service =
          InternalTimersSnapshotReaderWriters.getReaderForVersion(VERSION, target.loader())
              .readTimersSnapshot(in);
      copy(service.getEventTimeTimers(), group, queue(EVENT_TIME + name, service));
      copy(service.getProcessingTimeTimers(), group, queue(PROCESSING_TIME + name, service));
    }
  }

  private Queue queue(String name, InternalTimersSnapshot<Object, Object> service)
      throws IOException {
    Queue queue = queues.get(name);
    if (queue == null) {
      TimerSerializer<Object, Object> timers =
          new TimerSerializer<>(
              service.getKeySerializerSnapshot().restoreSerializer(),
              service.getNamespaceSerializerSnapshot().restoreSerializer());
      var format = new RegisteredPriorityQueueStateBackendMetaInfo<>(name, timers).snapshot();
      queue = new Queue(timers, target.writer(service.getKeySerializerSnapshot()).declare(format));
      queues.put(name, queue);
    }
    return queue;
  }

  private void copy(Set<TimerHeapInternalTimer<Object, Object>> timers, int group, Queue queue)
      throws IOException {
    byte[] prefix = target.prefixOf(group);
    for (TimerHeapInternalTimer<Object, Object> timer : timers) {
      KeyedStateFile.checkInterrupt();
      key.clear();
      key.write(prefix);
      queue.serializer().serialize(timer, key);
      queue.table().add(key.getCopyOfBuffer(), NO_VALUE);
    }
  }
}
