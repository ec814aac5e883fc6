package io.cairn.protocol;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.UnknownFieldSet;
import io.cairn.protocol.v1.AckRun;
import io.cairn.protocol.v1.SnapshotStats;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.List;

/**
 * Writes and reads the statistics in an {@link AckRun}. An {@code AckRun} is a protobuf message
 * that holds the checkpoint acks of many tasks in columnar form. There is one column for each field
 * of {@link SnapshotStats}, in field order. The columns are stored as protobuf fields that the
 * message does not declare. Adding a statistic therefore needs no change to the message or to this
 * class.
 */
public final class StatsColumns {
  private static final int FIRST = AckRun.INLINES_FIELD_NUMBER + 1;

  /**
   * The number of leading columns that are always written. A later column is omitted if all its
   * values are zero.
   */
  private static final int ALWAYS = 4;

  private StatsColumns() {}

  /** Adds the columns to the message. Each column has one value per ack. */
  public static void put(long[][] columns, AckRun.Builder run) {
    UnknownFieldSet.Builder fields = UnknownFieldSet.newBuilder();
    for (int i = 0; i < columns.length; i++) {
      boolean always = i < ALWAYS && columns[i].length > 0;
      if (always || Arrays.stream(columns[i]).anyMatch(value -> value != 0)) {
        fields.addField(
            FIRST + i,
            UnknownFieldSet.Field.newBuilder().addLengthDelimited(packed(columns[i])).build());
      }
    }
    run.setUnknownFields(fields.build());
  }

  /**
   * Returns the column with the given zero-based index.
   *
   * @throws IOException if the column does not have exactly one value per ack
   */
  public static long[] get(AckRun run, int index) throws IOException {
    long[] column = new long[run.getTasksCount()];
    List<ByteString> parts =
        run.getUnknownFields().getField(FIRST + index).getLengthDelimitedList();
    CodedInputStream in = ByteString.copyFrom(parts).newCodedInput();
    if (index < ALWAYS || !in.isAtEnd()) {
      for (int i = 0; i < column.length; i++) {
        column[i] = in.readInt64();
      }
    }
    if (!in.isAtEnd()) {
      throw new IOException("the statistics columns differ in length");
    }
    return column;
  }

  private static ByteString packed(long[] column) {
    ByteString.Output bytes = ByteString.newOutput(3 * column.length);
    CodedOutputStream out = CodedOutputStream.newInstance(bytes, 3 * column.length);
    try {
      for (long value : column) {
        out.writeInt64NoTag(value);
      }
      out.flush();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteString();
  }
}
