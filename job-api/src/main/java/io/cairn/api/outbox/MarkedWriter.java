package io.cairn.api.outbox;

import io.cairn.api.outbox.RefusedRecordsException.Refusal;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The {@link IdempotentWriter} for an {@link OutboxStore}. It treats each series as an outbox, so
 * the store's mark shows which batches have been written.
 */
final class MarkedWriter<T, R> implements IdempotentWriter<T> {
  private final Outbox.Staging<? super T, ? extends R> staging;
  private final OutboxStore<R> store;

  /** The series that this writer has taken over, or null if it must take one over again. */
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
