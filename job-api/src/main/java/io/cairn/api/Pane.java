package io.cairn.api;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * A piece of one or several {@link Windows}: what is known of a key's records in a span of time.
 * All that a key has are one value of its state: start, end (8 bytes each) and value of each, after
 * their number (4).
 */
record Pane<A>(long start, long end, A value) {

  /** Of the panes of a key. */
  static <A> Serializer<List<Pane<A>>> serializer(Serializer<A> values) {
    return new Serializer<>() {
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
