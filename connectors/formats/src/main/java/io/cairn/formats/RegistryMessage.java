package io.cairn.formats;

import io.cairn.api.files.BrokenRecordException;
import io.cairn.formats.RegistryClient.UnusableSchemaException;
import io.cairn.formats.avro.AvroOutput;
import io.cairn.formats.mapping.RecordMapping;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import org.apache.avro.Schema;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes Avro messages whose header holds the id of their schema in a {@link
 * SchemaRegistry}.
 */
final class RegistryMessage<T extends Record> implements MessageForm<T> {
  private static final int HEADER_BYTES = 1 + Integer.BYTES;

  private final RecordMapping<T> mapping;
  private final RegistryClient client;
  private final String subject;
  private final boolean blocks;
  private final AvroMessage<T> own;
  private final Map<Integer, AvroMessage<T>> readers = new HashMap<>();

  /**
   * The ids of the schemas that do not fit the job's Java record, each with the reason. This result
   * can be cached, because a registered schema never changes.
   */
  private final Map<Integer, String> unfit = new HashMap<>();

  private @Nullable SchemaLookup lookup;
  private byte @Nullable [] header;

  RegistryMessage(RecordMapping<T> mapping, RegistryClient client, String subject, boolean blocks) {
    this.mapping = mapping;
    this.client = client;
    this.subject = subject;
    this.blocks = blocks;
    this.own = new AvroMessage<>(mapping, AvroOutput.of(mapping).schema());
  }

  @Override
  public MessageForm<T> nonBlocking() {
    return new RegistryMessage<>(mapping, client, subject, false);
  }

  @Override
  public T read(byte[] bytes) throws IOException, BrokenRecordException {
    ByteBuffer in = ByteBuffer.wrap(bytes);
    if (bytes.length < HEADER_BYTES || in.get() != 0) {
      throw BrokenMessage.because("it does not begin with the id of a schema in a registry");
    }
    int id = in.getInt();
    AvroMessage<T> reader = readers.get(id);
    return (reader == null ? reader(id) : reader).read(bytes, HEADER_BYTES);
  }

  private AvroMessage<T> reader(int id) throws IOException, BrokenRecordException {
    if (!unfit.containsKey(id)) {
      Schema schema;
      try {
        schema = blocks ? client.schema(id, error -> {}) : fetched(id);
      } catch (UnusableSchemaException e) {
        throw BrokenMessage.because("schema " + id + ": " + e.getMessage());
      }
      try {
        AvroMessage<T> reader = new AvroMessage<>(mapping, schema);
        readers.put(id, reader);
        return reader;
      } catch (IllegalArgumentException e) {
        unfit.put(id, String.valueOf(e.getMessage()));
      }
    }
    throw BrokenMessage.because("schema " + id + ": " + unfit.get(id));
  }

  /**
   * Returns a schema if its background lookup has finished. Until then, this method throws a
   * transient {@link RegistryException}.
   */
  private Schema fetched(int id) throws IOException {
    SchemaLookup open = lookup;
    if (open == null || open.id() != id) {
      open = SchemaLookup.start(client, id);
      lookup = open;
    }
    if (!open.isDone()) {
      throw open.lastError();
    }
    lookup = null;
    try {
      return open.result();
    } catch (RegistryException e) {
      if (e.isTransient()) {
        lookup = SchemaLookup.start(client, id, e);
      }
      throw e;
    }
  }

  @Override
  public byte[] write(T record) throws IOException {
    if (header == null) {
      if (subject.isEmpty()) {
        throw new IllegalStateException(
            "messages of %s can only be read: to write them, call avro(%1$s.class, \"TOPIC-value\")"
                .formatted(mapping.type().getSimpleName()));
      }
      int id = client.register(subject, AvroOutput.of(mapping).schema());
      header = ByteBuffer.allocate(HEADER_BYTES).put((byte) 0).putInt(id).array();
    }
    return own.write(record, header);
  }
}
