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
import java.util.Locale;
import java.util.UUID;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The {@link IdempotentWriter} for the directory of a {@link TransactionalFileSink}. It is used to
 * write dead letters. They come in numbered batches, and the batches of one sender form a named
 * <em>series</em>.
 *
 * <p>Each batch becomes one file, {@code committed/refused-UUID.EXTENSION}. The UUID is derived
 * from the series and the batch number. Readers may take the file away, so an empty file in {@code
 * _commits/refused/} marks the last batch of each series, as {@link CommitMarks} does.
 *
 * <p>The file is first written to {@code pending/}, where it is named like any other file of the
 * sink. So if a crash leaves it there, the sink deletes it after the restart. It gets its final
 * name before the mark is written, and from then on waits for a repeated call.
 */
final class BatchFileWriter<T> implements IdempotentWriter<T> {
  private static final String MARKS = CommitMarks.DIRECTORY + "/refused";

  /** A mark is named by its age in the directory, the hash of its series, and its batch. */
  private static final Pattern MARK =
      Pattern.compile("([0-9]{18})\\.([0-9a-f-]{36})\\.([0-9]{1,19})");

  /** A batch is repeated only until its sender has got on, so old series can be forgotten. */
  private static final int KEPT_SERIES = 1_000;

  private final BlobStore store;
  private final Function<? super T, String> partition;
  private final WriteFormat<? super T> format;
  private final SinkFileName.Owner owner;
  private final long attempt;
  private long sequence;

  BatchFileWriter(
      BlobStore store,
      WriteFormat<? super T> format,
      Function<? super T, String> partition,
      TaskContext context) {
    this.partition = partition;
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
    String name = "refused-" + hash(series + "/" + number) + "." + format.extension();
    String staged = CommitMarks.pending(name);
    String committed =
        TransactionalFileSink.COMMITTED
            + "/"
            + (records.isEmpty() ? "" : partition.apply(records.get(0)))
            + name;
    String own = hash(series);
    List<Matcher> marks =
        store.list(MARKS).stream()
            .map(one -> MARK.matcher(one.name()))
            .filter(Matcher::matches)
            .toList();
    if (marks.stream()
        .noneMatch(one -> one.group(2).equals(own) && Long.parseLong(one.group(3)) >= number)) {
      if (!store.exists(committed)) { // Releases before 0.6.0 wrote no marks.
        stage(records, staged);
      }
      mark(marks, own, number);
    }
    CommitMarks.move(store, staged, committed);
  }

  private static String hash(String text) {
    return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).toString();
  }

  private void mark(List<Matcher> oldestFirst, String series, long number) throws IOException {
    int count = oldestFirst.size();
    long age = count == 0 ? 0 : Long.parseLong(oldestFirst.get(count - 1).group(1)) + 1;
    CommitMarks.create(
        store, String.format(Locale.ROOT, "%s/%018d.%s.%d", MARKS, age, series, number));
    for (int i = 0; i < count; i++) {
      if (i <= count - KEPT_SERIES || oldestFirst.get(i).group(2).equals(series)) {
        store.delete(MARKS + "/" + oldestFirst.get(i).group());
      }
    }
  }

  private void stage(List<? extends T> records, String staged)
      throws IOException, RefusedRecordsException {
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
      store.publish(pending, staged);
    } catch (FileAlreadyExistsException e) {
      store.delete(pending); // Another attempt has written the batch in the meantime.
    }
  }

  @Override
  public void close() throws IOException {
    store.close();
  }
}
