package io.cairn.storage.state.operator;

import io.cairn.storage.snapshot.SealedBytes;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One immutable entry of a task's operator state. An entry is either a list of byte arrays or a
 * <i>blob</i>, which is a single byte array. A blob is represented as a list with exactly one
 * element.
 *
 * @param redistribution how the list is redistributed in a rescale, or null if the entry is a blob
 */
public record OperatorStateEntry(
    OperatorStateStore.@Nullable Redistribution redistribution, List<byte[]> elements) {

  private static final byte BLOB = 0;
  private static final byte SPLIT = 1;
  private static final byte UNION = 2;

  public OperatorStateEntry {
    elements = elements.stream().map(byte[]::clone).toList();
  }

  static OperatorStateEntry blob(byte[] bytes) {
    return new OperatorStateEntry(null, List.of(bytes));
  }

  boolean isBlob() {
    return redistribution == null;
  }

  List<byte[]> copyOfElements() {
    return elements.stream().map(byte[]::clone).toList();
  }

  /** Returns whether the other entry has the same kind and content. */
  public boolean sameAs(OperatorStateEntry other) {
    if (redistribution != other.redistribution || elements.size() != other.elements.size()) {
      return false;
    }
    for (int i = 0; i < elements.size(); i++) {
      if (!Arrays.equals(elements.get(i), other.elements.get(i))) {
        return false;
      }
    }
    return true;
  }

  long size() {
    return elements.stream().mapToLong(element -> Integer.BYTES + (long) element.length).sum();
  }

  void write(DataOutputStream out) throws IOException {
    out.writeByte(
        isBlob()
            ? BLOB
            : redistribution == OperatorStateStore.Redistribution.SPLIT ? SPLIT : UNION);
    out.writeInt(elements.size());
    for (byte[] element : elements) {
      out.writeInt(element.length);
      out.write(element);
    }
  }

  static OperatorStateEntry read(DataInputStream in) throws IOException {
    byte kind = in.readByte();
    OperatorStateStore.@Nullable Redistribution redistribution =
        switch (kind) {
          case BLOB -> null;
          case SPLIT -> OperatorStateStore.Redistribution.SPLIT;
          case UNION -> OperatorStateStore.Redistribution.UNION;
          default -> throw new IOException("unknown kind of operator state " + kind);
        };
    int count = SealedBytes.readCount(in, Integer.BYTES);
    if (kind == BLOB && count != 1) {
      throw new IOException(
          "an operator state blob must have one element, but has " + count + " elements");
    }
    List<byte[]> elements = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      byte[] element = new byte[SealedBytes.readCount(in, 1)];
      in.readFully(element);
      elements.add(element);
    }
    return new OperatorStateEntry(redistribution, elements);
  }
}
