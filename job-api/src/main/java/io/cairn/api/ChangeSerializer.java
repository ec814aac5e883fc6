package io.cairn.api;

import io.cairn.encoding.typed.DeclaredType;
import io.cairn.encoding.typed.PartialRecordSerializer;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.List;

/**
 * The serializer of a {@link Change}, which is an upsert or a delete of one table row. It first
 * writes one byte of flags. If the change has values for all columns, the whole row follows.
 * Otherwise only the known values follow. This class is immutable.
 */
final class ChangeSerializer<T extends Record> implements DescribedSerializer<Change<T>> {
  private static final int DELETE = 1;
  private static final int PARTIAL = 2;

  private final Class<T> type;
  private final Serializer<T> rows;
  private final PartialRecordSerializer partialRows;

  ChangeSerializer(Class<T> type) {
    this.type = type;
    this.rows = Serializers.records(type);
    this.partialRows = new PartialRecordSerializer(type);
  }

  @Override
  public void write(Change<T> change, DataOutput out) throws IOException {
    out.writeByte((change.isDelete() ? DELETE : 0) | (change.isComplete() ? 0 : PARTIAL));
    if (change.isComplete()) {
      rows.write(change.row(), out);
    } else {
      partialRows.write(change.partial(), out);
    }
  }

  @Override
  public Change<T> read(DataInput in) throws IOException {
    int flags = in.readUnsignedByte();
    if (flags > (DELETE | PARTIAL)) {
      throw new IOException("a change has the flags " + flags + ": the data is corrupt");
    }
    Change.Kind kind = (flags & DELETE) == 0 ? Change.Kind.UPSERT : Change.Kind.DELETE;
    return (flags & PARTIAL) == 0
        ? Change.complete(kind, rows.read(in))
        : Change.of(kind, type, partialRows.read(in));
  }

  @Override
  public DeclaredType declaredType() {
    return DescribedSerializer.container("change", List.of(rows));
  }

  @Override
  public String schema() {
    return "change(" + rows.schema() + ")";
  }
}
