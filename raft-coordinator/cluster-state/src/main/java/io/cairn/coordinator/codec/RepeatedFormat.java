package io.cairn.coordinator.codec;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The protobuf encoding of lists, sets and maps. Each element is written as its own field, except
 * that numbers use protobuf's packed encoding and share one field.
 *
 * @param elements returns the elements of a collection
 * @param of builds the collection from its elements
 */
record RepeatedFormat(
    ValueFormat element, Function<Object, Iterable<?>> elements, Function<List<Object>, Object> of)
    implements ValueFormat {
  /** Creates the format of a map. A duplicate key is refused when the map is read. */
  static RepeatedFormat ofMap(ValueFormat key, ValueFormat value) {
    return new RepeatedFormat(
        new Entries(key, value), map -> ((Map<?, ?>) map).entrySet(), RepeatedFormat::map);
  }

  private static SortedMap<Object, Object> map(List<Object> entries) {
    SortedMap<Object, Object> map = new TreeMap<>();
    for (Object each : entries) {
      Map.Entry<?, ?> entry = (Map.Entry<?, ?>) each;
      if (map.put(entry.getKey(), entry.getValue()) != null) {
        throw new IllegalArgumentException(entry.getKey() + " occurs twice as a map key");
      }
    }
    return map;
  }

  @Override
  public void write(WireBuffer out, int field, Object value, boolean always) {
    if (!(element instanceof Numbers numbers)) {
      elements.apply(value).forEach(each -> element.write(out, field, each, true));
      return;
    }
    int before = out.size();
    int begun = out.begin(field);
    elements.apply(value).forEach(each -> numbers.put(out, each));
    if (out.size() == begun) {
      out.cutTo(before);
    } else {
      out.end(begun);
    }
  }

  @Override
  @SuppressWarnings("unchecked") // this method created the list
  public Object read(CodedInputStream in, int tag, @Nullable Object before) throws IOException {
    List<Object> all = before == null ? new ArrayList<>() : (List<Object>) before;
    if (element instanceof Numbers numbers
        && WireFormat.getTagWireType(tag) == WireFormat.WIRETYPE_LENGTH_DELIMITED) {
      int outer = in.pushLimit(in.readRawVarint32());
      while (!in.isAtEnd()) {
        all.add(numbers.take(in));
      }
      in.popLimit(outer);
    } else {
      all.add(element.read(in, tag, null));
    }
    return all;
  }

  @Override
  @SuppressWarnings("unchecked") // the list was created by read()
  public Object finish(@Nullable Object read) {
    return of.apply(read == null ? List.of() : (List<Object>) read);
  }

  /** The format of a map entry, which is a message with a key field and a value field. */
  record Entries(ValueFormat key, ValueFormat value) implements ValueFormat {
    @Override
    public void write(WireBuffer out, int field, Object of, boolean always) {
      Map.Entry<?, ?> entry = (Map.Entry<?, ?>) of;
      // protobuf's own string maps write empty keys and values too
      boolean all = key instanceof Texts && value instanceof Texts;
      int begun = out.begin(field);
      key.write(out, 1, entry.getKey(), all);
      value.write(out, 2, entry.getValue(), all);
      out.end(begun);
    }

    @Override
    public Object read(CodedInputStream in, int tag, @Nullable Object before) throws IOException {
      ValueFormat.expect(WireFormat.WIRETYPE_LENGTH_DELIMITED, tag);
      int outer = in.pushLimit(in.readRawVarint32());
      Object readKey = null;
      Object readValue = null;
      for (int next = in.readTag(); next != 0; next = in.readTag()) {
        int field = WireFormat.getTagFieldNumber(next);
        if (field == 1) {
          readKey = key.read(in, next, readKey);
        } else if (field == 2) {
          readValue = value.read(in, next, readValue);
        } else {
          in.skipField(next);
        }
      }
      in.popLimit(outer);
      return Map.entry(key.finish(readKey), value.finish(readValue));
    }

    @Override
    public Object finish(@Nullable Object read) {
      throw new IllegalStateException("a map entry can only be read as part of a map");
    }
  }
}
