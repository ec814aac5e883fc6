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
 * The columns of an {@link AckRun} that its message does not list: one for each field of {@link
 * SnapshotStats}, in their order. So a new figure needs no word here or there.
 */
public final class StatsColumns {
  private static final int FIRST = AckRun.INLINES_FIELD_NUMBER + 1;

  /** The columns of so many figures are there also when they are all zeros. */
  private static final int ALWAYS = 4;

  private StatsColumns() {}

  /** Writes them; {@code columns} has for each figure a value of each ack. */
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
   * The column of one figure, counted from 0.
   *
   * @throws IOException when it has more or fewer values than the run has acks
   */
  public static long[] get(AckRun run, int figure) throws IOException {
    long[] column = new long[run.getTasksCount()];
    List<ByteString> parts =
        run.getUnknownFields().getField(FIRST + figure).getLengthDelimitedList();
    CodedInputStream in = ByteString.copyFrom(parts).newCodedInput();
    if (figure < ALWAYS || !in.isAtEnd()) {
      for (int i = 0; i < column.length; i++) {
        column[i] = in.readInt64();
      }
    }
    if (!in.isAtEnd()) {
      throw new IOException("its columns differ in length");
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
