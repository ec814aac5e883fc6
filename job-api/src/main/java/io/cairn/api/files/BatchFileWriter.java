package io.cairn.api.files;

import io.cairn.api.TaskContext;
import io.cairn.api.outbox.IdempotentWriter;
import io.cairn.api.outbox.RefusedRecordsException;
import io.cairn.api.outbox.RefusedRecordsException.Refusal;
import io.cairn.storage.blob.BlobStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.util.List;
import java.util.UUID;

/**
 * The {@link IdempotentWriter} for the directory of a {@link TransactionalFileSink}. It is used to
 * write dead letters. They come in numbered batches, and the batches of one sender form a named
 * <em>series</em>.
 *
 * <p>Each batch becomes one file, {@code committed/refused-UUID.EXTENSION}. The UUID is derived
 * from the series and the batch number. The file store never replaces a file, so a batch cannot
 * appear twice.
 *
 * <p>The file is first written to {@code pending/}, where it is named like any other file of the
 * sink. So if a crash leaves it there, the sink deletes it after the restart.
 */
final class BatchFileWriter<T> implements IdempotentWriter<T> {
  private final BlobStore store;
  private final WriteFormat<? super T> format;
  private final SinkFileName.Owner owner;
  private final long attempt;
  private long sequence;

  BatchFileWriter(BlobStore store, WriteFormat<? super T> format, TaskContext context) {
    this.store = store;
    this.format = format;
    this.owner = SinkFileName.Owner.of(context);
    this.attempt = context.attempt();
  }

  @Override
  public void connect(String series) throws IOException {
    var unused = store.exists(TransactionalFileSink.COMMITTED);
  }

  @Override
  public void writeOnce(String series, long number, List<? extends T> records)
      throws IOException, RefusedRecordsException {
    UUID id = UUID.nameUUIDFromBytes((series + "/" + number).getBytes(StandardCharsets.UTF_8));
    String committed =
        TransactionalFileSink.COMMITTED + "/refused-" + id + "." + format.extension();
    if (store.exists(committed)) {
      return;
    }
    String name = SinkFileName.next(owner, attempt, sequence++, format.extension()).toString();
    String pending = TransactionalFileSink.PENDING + "/" + name;
    OpenFile<T> file = new OpenFile<>(name, store.create(pending), format);
    int written = 0;
    try {
      for (T record : records) {
        file.write(record);
        written++;
      }
      file.end();
    } catch (IOException e) {
      file.abort();
      throw e;
    } catch (RuntimeException e) {
      file.abort();
      String reason = "its format threw " + e.getClass().getName();
      throw new RefusedRecordsException(List.of(new Refusal(written, reason, e.toString())));
    }
    try {
      store.publish(pending, committed); // COMMIT POINT: from here on, readers see these records.
    } catch (FileAlreadyExistsException e) {
      store.delete(pending); // Another attempt has written the batch in the meantime.
    }
  }

  @Override
  public void close() throws IOException {
    store.close();
  }
}
