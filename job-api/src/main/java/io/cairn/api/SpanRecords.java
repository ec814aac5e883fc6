package io.cairn.api;

import io.cairn.encoding.typed.DeclaredType;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Stores the records of the current key for a join. Event time is divided into equal slices, called
 * <em>spans</em>. The records are grouped by span, and kept in the order of their arrival.
 *
 * <p>The records of a span are stored in numbered <em>rows</em>, each of which is one entry of the
 * keyed state. A row holds a limited number of records, so the cost of adding a record does not
 * grow with the number of records in the span. Row 0 holds the newest records. Each time it is
 * full, its records move to the next free row: first to row 1, then to row 2, and so on.
 */
final class SpanRecords<T> {
  private static final int RECORDS_PER_ROW = 16;

  private final SpanState<Integer, Row<T>> rows;

  /**
   * One row of a span.
   *
   * @param full the number of the span's other rows, which are all full. Only row 0 keeps this
   *     count.
   */
  record Row<T>(int full, List<T> records) {}

  SpanRecords(KeyedContext context, String name, Serializer<T> serializer) {
    rows = context.spans(name, Serializers.integers(), rows(serializer));
  }

  private static <T> Serializer<Row<T>> rows(Serializer<T> records) {
    Serializer<List<T>> lists = Serializers.listOf(records);
    return new DescribedSerializer<>() {
      @Override
      public DeclaredType declaredType() {
        return DescribedSerializer.container("rows", List.of(records));
      }

      @Override
      public void write(Row<T> row, DataOutput out) throws IOException {
        out.writeInt(row.full());
        lists.write(row.records(), out);
      }

      @Override
      public Row<T> read(DataInput in) throws IOException {
        return new Row<>(in.readInt(), lists.read(in));
      }

      @Override
      public String schema() {
        return "rows(" + records.schema() + ")";
      }
    };
  }

  /** Adds a record, and returns whether it is the first one in its span. */
  boolean add(long span, T record) {
    @Nullable Row<T> newest = rows.get(span, 0);
    if (newest == null) {
      rows.put(span, 0, new Row<>(0, List.of(record)));
      return true;
    }
    int full = newest.full();
    if (newest.records().size() == RECORDS_PER_ROW) {
      full++;
      rows.put(span, full, new Row<>(0, newest.records()));
      newest = new Row<>(full, List.of());
    }
    List<T> more = new ArrayList<>(newest.records());
    more.add(record);
    rows.put(span, 0, new Row<>(full, more));
    return false;
  }

  boolean isEmpty(long span) {
    return rows.get(span, 0) == null;
  }

  /** Visits the records of a span, in the order of their arrival. */
  void forEach(long span, Consumer<? super T> action) {
    @Nullable Row<T> newest = rows.get(span, 0);
    for (int row = 1; newest != null && row <= newest.full(); row++) {
      @Nullable Row<T> older = rows.get(span, row);
      if (older != null) {
        older.records().forEach(action);
      }
    }
    if (newest != null) {
      newest.records().forEach(action);
    }
  }

  /** Applies a function to each record of a span, and stores the rows that have changed. */
  void replaceAll(long span, UnaryOperator<T> change) {
    @Nullable Row<T> newest = rows.get(span, 0);
    for (int row = newest == null ? -1 : newest.full(); row >= 0; row--) {
      @Nullable Row<T> each = rows.get(span, row);
      if (each != null) {
        List<T> changed = new ArrayList<>(each.records());
        changed.replaceAll(change);
        if (!changed.equals(each.records())) {
          rows.put(span, row, new Row<>(each.full(), changed));
        }
      }
    }
  }

  void clear(long span) {
    @Nullable Row<T> newest = rows.get(span, 0);
    for (int row = newest == null ? -1 : newest.full(); row >= 0; row--) {
      rows.remove(span, row);
    }
  }

  SpanState<?, ?> state() {
    return rows;
  }

  /** Returns the spans from before a change of the parameters; see {@link EarlierSpans#of}. */
  @Nullable EarlierSpans<Row<T>> earlier(
      ParameterHistory history,
      ToLongFunction<T> time,
      ToLongFunction<ParameterStore.Generation> horizon) {
    return EarlierSpans.of(
        rows,
        history,
        new EarlierSpans.Entries<>(
            row -> row.records().stream().mapToLong(time), horizon, () -> Long.MAX_VALUE));
  }

  void forgetBefore(long span) {
    rows.forgetBefore(span);
  }
}
