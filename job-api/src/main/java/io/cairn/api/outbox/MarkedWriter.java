package io.cairn.api.outbox;

import io.cairn.api.outbox.RefusedRecordsException.Refusal;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The {@link IdempotentWriter} for an {@link OutboxStore}. The writer receives numbered batches,
 * which form named <em>series</em>. For each series, the store keeps the number of the last written
 * batch, called the <em>mark</em>. A batch whose number is not above the mark is skipped.
 */
final class MarkedWriter<T, R> implements IdempotentWriter<T> {
  private final Outbox.Staging<? super T, ? extends R> staging;
  private final OutboxStore<R> store;

  /**
   * The series for which this writer has fenced off other writers and read the mark, or null if it
   * must do so again.
   */
  private @Nullable String owned;

  private long mark;

  MarkedWriter(Outbox.Staging<? super T, ? extends R> staging, OutboxStore<R> store) {
    this.staging = staging;
    this.store = store;
  }

  @Override
  public void connect(String series) throws Exception {
    if (series.equals(owned)) {
      return;
    }
    owned = null;
    OptionalLong found = store.takeOver(series);
    if (found.isEmpty()) {
      store.write(series, 0, List.of());
    }
    mark = found.orElse(0);
    owned = series;
  }

  @Override
  public void writeOnce(String series, long number, List<? extends T> records) throws Exception {
    connect(series);
    if (number <= mark) {
      return;
    }
    List<R> staged = stage(records);
    owned = null; // If the write fails, only the store's mark shows whether it was committed.
    // COMMIT POINT: from here on, readers of the store see these records.
    store.write(series, number, staged);
    mark = number;
    owned = series;
  }

  private List<R> stage(List<? extends T> records) throws IOException, RefusedRecordsException {
    List<R> staged = new ArrayList<>();
    for (T record : records) {
      try {
        staged.add(staging.of(record));
      } catch (RuntimeException e) {
        String reason = "the record cannot be serialized: " + e.getClass().getName();
        throw new RefusedRecordsException(
            List.of(new Refusal(staged.size(), reason, e.toString())));
      }
    }
    return staged;
  }

  @Override
  public void close() throws IOException {
    store.close();
  }
}
