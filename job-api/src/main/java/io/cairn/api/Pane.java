package io.cairn.api;

import io.cairn.encoding.typed.DeclaredType;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * A slice of time, together with the accumulator of one key's records in that slice. A window
 * consists of one or more such panes; see {@link Windows}.
 *
 * @param start the first millisecond of the pane, since 1970
 * @param end the first millisecond after the pane
 */
record Pane<A>(long start, long end, A value) {

  /**
   * Returns the serializer for a list of panes. It first writes the number of panes (4 bytes). For
   * each pane, it then writes the start (8 bytes), the end (8 bytes) and the accumulator.
   */
  static <A> Serializer<List<Pane<A>>> serializer(Serializer<A> values) {
    return new DescribedSerializer<>() {
      @Override
      public DeclaredType declaredType() {
        return DescribedSerializer.container("panes", List.of(values));
      }

      @Override
      public void write(List<Pane<A>> panes, DataOutput out) throws IOException {
        out.writeInt(panes.size());
        for (Pane<A> pane : panes) {
          out.writeLong(pane.start());
          out.writeLong(pane.end());
          values.write(pane.value(), out);
        }
      }

      @Override
      public List<Pane<A>> read(DataInput in) throws IOException {
        List<Pane<A>> panes = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
          panes.add(new Pane<>(in.readLong(), in.readLong(), values.read(in)));
        }
        return panes;
      }

      @Override
      public String schema() {
        return "panes(" + values.schema() + ")";
      }
    };
  }
}
