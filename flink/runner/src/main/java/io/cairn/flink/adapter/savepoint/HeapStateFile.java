package io.cairn.flink.adapter.savepoint;

import io.cairn.flink.adapter.bytes.Rope;
import io.cairn.flink.adapter.state.KeyedStateWriter;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.apache.flink.api.common.typeutils.TypeSerializer;
import org.apache.flink.api.common.typeutils.base.ListSerializer;
import org.apache.flink.api.common.typeutils.base.MapSerializer;
import org.apache.flink.core.fs.FSDataInputStream;
import org.apache.flink.core.memory.DataOutputSerializer;
import org.apache.flink.runtime.state.CompositeKeySerializationUtils;
import org.apache.flink.runtime.state.KeyGroupsStateHandle;
import org.apache.flink.runtime.state.KeyedBackendSerializationProxy;
import org.apache.flink.runtime.state.SnappyStreamCompressionDecorator;
import org.apache.flink.runtime.state.StreamCompressionDecorator;
import org.apache.flink.runtime.state.UncompressedStreamCompressionDecorator;
import org.apache.flink.runtime.state.metainfo.StateMetaInfoSnapshot;
import org.apache.flink.runtime.state.metainfo.StateMetaInfoSnapshot.BackendStateType;
import org.apache.flink.runtime.state.metainfo.StateMetaInfoSnapshot.CommonOptionsKeys;
import org.apache.flink.runtime.state.metainfo.StateMetaInfoSnapshot.CommonSerializerKeys;

/**
 * Imports the file that one subtask of Flink's heap backend writes for a checkpoint or a native
 * savepoint. It holds one value, one entry of a map or a part of one list in memory at a time.
 *
 * <pre>
 * file  = header as in a canonical savepoint, group...
 * group = number of the key group (4 bytes), then for each state: index (2), count (4), entry...
 * entry = timer | namespace, key, (value | list | map)
 * list  = count (4), element...
 * map   = count (4), then for each entry: key, whether its value is null (1), value
 * </pre>
 *
 * <p>What follows the number of a key group may be compressed. Nothing has a length, so each object
 * is deserialized to find its end, and its {@linkplain RecordedInput bytes} are then copied.
 */
final class HeapStateFile {
  private static final int BUFFER_BYTES = 64 << 10;
  private static final int USUAL_BYTES = 128;
  private static final byte LIST_DELIMITER = ',';
  private static final byte[] NO_VALUE = {};

  private final RecordedInput in = new RecordedInput();
  private final DataOutputSerializer key = new DataOutputSerializer(USUAL_BYTES);
  private final TypeSerializer<?> keys;
  private final List<Part> states = new ArrayList<>();

  /** Copies the next part of the input, whose key so far is in {@link #key}. */
  private interface Part {
    void copy() throws IOException;
  }

  private HeapStateFile(KeyedBackendSerializationProxy<?> header, KeyedTarget target)
      throws IOException {
    keys = header.getKeySerializerSnapshot().restoreSerializer();
    List<KeyedStateWriter.Entries> tables = target.declare(header);
    for (int i = 0; i < tables.size(); i++) {
      states.add(entryOf(header.getStateMetaInfoSnapshots().get(i), tables.get(i)));
    }
  }

  /**
   * Returns whether a file has this format. Old versions of the RocksDB backend have described
   * another format by the same kind of handle.
   */
  static boolean matches(KeyGroupsStateHandle handle) throws IOException {
    int last = handle.getKeyGroupRange().getEndKeyGroup();
    try (FSDataInputStream file = handle.openInputStream()) {
      return seekGroup(file, handle, last);
    }
  }

  private static boolean seekGroup(FSDataInputStream file, KeyGroupsStateHandle handle, int group)
      throws IOException {
    long offset = handle.getOffsetForKeyGroup(group);
    file.seek(offset);
    return offset > 0 && new DataInputStream(file).readInt() == group;
  }

  /** Copies the key groups of a handle. */
  static void read(KeyGroupsStateHandle handle, KeyedTarget target) throws IOException {
    KeyedBackendSerializationProxy<?> header = KeyedTarget.readHeader(handle, target.loader());
    StreamCompressionDecorator compression =
        header.isUsingKeyGroupCompression()
            ? SnappyStreamCompressionDecorator.INSTANCE
            : UncompressedStreamCompressionDecorator.INSTANCE;
    HeapStateFile reader = new HeapStateFile(header, target);
    try (FSDataInputStream file = handle.openInputStream()) {
      for (int group : handle.getKeyGroupRange()) {
        if (!seekGroup(file, handle, group)) {
          throw new IOException("the file is damaged: it lacks the key group " + group);
        }
        // Closing this stream frees its buffers, but does not close the file.
        try (InputStream plain =
            compression.decorateWithCompression(new BufferedInputStream(file, BUFFER_BYTES))) {
          reader.copyGroup(plain, target.prefixOf(group));
        }
      }
    }
  }

  private void copyGroup(InputStream group, byte[] prefix) throws IOException {
    in.readFrom(group);
    for (int i = 0; i < states.size(); i++) {
      int state = in.readIndex();
      if (state >= states.size()) {
        throw new IOException("the file is damaged: it names a state that it does not have");
      }
      for (int left = in.readCount(); left > 0; left--) {
        KeyedStateFile.checkInterrupt();
        key.clear();
        key.write(prefix);
        states.get(state).copy();
      }
    }
  }

  private Part entryOf(StateMetaInfoSnapshot state, KeyedStateWriter.Entries table) {
    TypeSerializer<?> values = serializerOf(state, CommonSerializerKeys.VALUE_SERIALIZER);
    if (state.getBackendStateType() == BackendStateType.PRIORITY_QUEUE) {
      return () -> {
        key.write(in.bytesOf(values));
        table.add(key.getCopyOfBuffer(), NO_VALUE);
      };
    }
    TypeSerializer<?> namespaces = serializerOf(state, CommonSerializerKeys.NAMESPACE_SERIALIZER);
    boolean withLengths = CompositeKeySerializationUtils.isAmbiguousKeyPossible(keys, namespaces);
    Part content =
        switch (String.valueOf(state.getOption(CommonOptionsKeys.KEYED_STATE_TYPE))) {
          case "LIST" -> () -> copyList((ListSerializer<?>) values, table);
          case "MAP" -> () -> copyMap((MapSerializer<?, ?>) values, table);
          default -> () -> table.add(key.getCopyOfBuffer(), in.bytesOf(values));
        };
    return () -> {
      byte[] namespace = in.bytesOf(namespaces);
      addToKey(in.bytesOf(keys), withLengths);
      addToKey(namespace, withLengths);
      content.copy();
    };
  }

  private static TypeSerializer<?> serializerOf(
      StateMetaInfoSnapshot state, CommonSerializerKeys which) {
    return Objects.requireNonNull(state.getTypeSerializerSnapshot(which)).restoreSerializer();
  }

  private void addToKey(byte[] bytes, boolean withLength) throws IOException {
    key.write(bytes);
    if (withLength) {
      CompositeKeySerializationUtils.writeVariableIntBytes(bytes.length, key);
    }
  }

  private void copyList(ListSerializer<?> list, KeyedStateWriter.Entries table) throws IOException {
    int count = in.readCount();
    DataOutputSerializer elements = new DataOutputSerializer(USUAL_BYTES);
    for (int copied = 0; copied < count; elements.clear()) {
      boolean isFirst = copied == 0;
      while (copied < count && elements.length() < Rope.CHUNK_BYTES) {
        if (copied++ > 0) {
          elements.write(LIST_DELIMITER);
        }
        elements.write(in.bytesOf(list.getElementSerializer()));
      }
      if (isFirst) {
        table.add(key.getCopyOfBuffer(), elements.getCopyOfBuffer());
      } else {
        table.extend(elements.getCopyOfBuffer());
      }
    }
  }

  private void copyMap(MapSerializer<?, ?> map, KeyedStateWriter.Entries table) throws IOException {
    int prefixLength = key.length();
    for (int left = in.readCount(); left > 0; left--) {
      KeyedStateFile.checkInterrupt();
      key.setPosition(prefixLength);
      key.write(in.bytesOf(map.getKeySerializer()));
      table.add(key.getCopyOfBuffer(), in.bytesOfNullable(map.getValueSerializer()));
    }
  }
}
