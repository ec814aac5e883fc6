package io.cairn.flink.adapter.savepoint;

import io.cairn.flink.adapter.state.KeyedStateWriter;
import io.cairn.flink.adapter.state.StoredKeyedState;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import org.apache.flink.api.common.typeutils.TypeSerializerSnapshot;
import org.apache.flink.core.memory.DataInputViewStreamWrapper;
import org.apache.flink.runtime.jobgraph.OperatorID;
import org.apache.flink.runtime.state.CompositeKeySerializationUtils;
import org.apache.flink.runtime.state.KeyedBackendSerializationProxy;
import org.apache.flink.runtime.state.StreamStateHandle;
import org.apache.flink.runtime.state.metainfo.StateMetaInfoSnapshot;

/**
 * The tables into which one subtask imports the keyed state of one operator. They take the entries
 * of a canonical savepoint, so the reader of each other format produces those.
 *
 * @param loader loads the classes of the serializers
 */
record KeyedTarget(
    StoredKeyedState tables, OperatorID operator, int maxParallelism, ClassLoader loader) {

  /** Reads the description of the states, with which each format of managed keyed state begins. */
  static KeyedBackendSerializationProxy<?> readHeader(StreamStateHandle file, ClassLoader loader)
      throws IOException {
    try (InputStream in = file.openInputStream()) {
      KeyedBackendSerializationProxy<?> header = new KeyedBackendSerializationProxy<>(loader);
      header.read(new DataInputViewStreamWrapper(new BufferedInputStream(in)));
      return header;
    }
  }

  /** Declares the states of a header, and returns their tables in the header's order. */
  List<KeyedStateWriter.Entries> declare(KeyedBackendSerializationProxy<?> header)
      throws IOException {
    KeyedStateWriter writer = writer(header.getKeySerializerSnapshot());
    List<KeyedStateWriter.Entries> states = new ArrayList<>();
    for (StateMetaInfoSnapshot state : header.getStateMetaInfoSnapshots()) {
      states.add(writer.declare(state));
    }
    return states;
  }

  KeyedStateWriter writer(TypeSerializerSnapshot<?> keys) throws IOException {
    return tables.writer(operator, maxParallelism, keys);
  }

  /** Returns the one or two bytes with which the keys of a key group begin. */
  byte[] prefixOf(int keyGroup) {
    byte[] prefix =
        new byte
            [CompositeKeySerializationUtils.computeRequiredBytesInKeyGroupPrefix(maxParallelism)];
    CompositeKeySerializationUtils.serializeKeyGroup(keyGroup, prefix);
    return prefix;
  }
}
