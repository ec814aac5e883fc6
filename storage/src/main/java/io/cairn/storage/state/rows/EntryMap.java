package io.cairn.storage.state.rows;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * A hash map from keys to values that keeps all entries in one byte array, so that it causes no
 * work for the garbage collector. Entries are added at the end of the array, and are only removed
 * all at once. An entry is identified by its position in the array.
 *
 * <p>An entry consists of five numbers of 16 bits, the key, and room for the value. The value
 * directly follows the key. The <i>flags</i> and the <i>mark</i> of an entry are for the caller's
 * use. No number exceeds {@link EncodedKey#MAX_ENTRY_BYTES}.
 */
public final class EntryMap {

  /** The position that stands for no entry. */
  public static final int NONE = -1;

  private static final int FLAGS = 0;
  private static final int KEY_LENGTH = 2;
  private static final int VALUE_LENGTH = 4;
  private static final int VALUE_ROOM = 6;
  private static final int MARK = 8;
  private static final int HEADER_BYTES = 10;

  private static final int FIRST_SLOTS = 16;

  private static final int FIRST_BYTES = 1 << 10;

  private static final VarHandle CHARS =
      MethodHandles.byteArrayViewVarHandle(char[].class, ByteOrder.nativeOrder());

  private byte[] data = new byte[FIRST_BYTES];

  /** Each slot holds a key's hash in its high half and the position plus one in its low half. */
  private long[] index = new long[FIRST_SLOTS];

  private int end;
  private int count;

  /** Returns the array that holds the entries. It changes when the map grows. */
  public byte[] data() {
    return data;
  }

  /** Returns the number of different keys. */
  public int count() {
    return count;
  }

  /** Returns the memory that the map uses. */
  public long memoryBytes() {
    return data.length + (long) Long.BYTES * index.length;
  }

  /** Returns the position of a key's entry, or {@link #NONE}. */
  public int find(EncodedKey key) {
    return (int) index[slotOf(key)] - 1;
  }

  public boolean hasRoom(EncodedKey key, int valueRoom) {
    return !isIndexFull() && data.length - end >= HEADER_BYTES + key.length() + valueRoom;
  }

  /**
   * Adds an entry whose value is empty and whose flags and mark are 0. An older entry of the key
   * can no longer be found, but stays readable. The caller must check {@link #hasRoom} first.
   */
  public int add(EncodedKey key, int valueRoom) {
    int at = end;
    end += HEADER_BYTES + key.length() + valueRoom;
    CHARS.set(data, at + FLAGS, (char) 0);
    CHARS.set(data, at + KEY_LENGTH, (char) key.length());
    CHARS.set(data, at + VALUE_LENGTH, (char) 0);
    CHARS.set(data, at + VALUE_ROOM, (char) valueRoom);
    CHARS.set(data, at + MARK, (char) 0);
    System.arraycopy(key.bytes(), 0, data, at + HEADER_BYTES, key.length());
    int slot = slotOf(key);
    count += index[slot] == 0 ? 1 : 0;
    index[slot] = (long) key.hash() << Integer.SIZE | (at + 1);
    return at;
  }

  private boolean isIndexFull() {
    return count >= index.length / 4 * 3;
  }

  /** Returns the memory that {@link #grow} would add. */
  long growthBytes() {
    return isIndexFull() ? (long) Long.BYTES * index.length : data.length;
  }

  /** Doubles the index if it is full, and otherwise the array. The entries keep their positions. */
  void grow() {
    if (!isIndexFull()) {
      data = Arrays.copyOf(data, 2 * data.length);
      return;
    }
    long[] before = index;
    index = new long[2 * before.length];
    for (long entry : before) {
      if (entry != 0) {
        int slot = (int) (entry >>> Integer.SIZE) & (index.length - 1);
        while (index[slot] != 0) {
          slot = (slot + 1) & (index.length - 1);
        }
        index[slot] = entry;
      }
    }
  }

  public void clear() {
    Arrays.fill(index, 0);
    end = 0;
    count = 0;
  }

  public int flags(int at) {
    return (char) CHARS.get(data, at + FLAGS);
  }

  public void setFlags(int at, int flags) {
    CHARS.set(data, at + FLAGS, (char) flags);
  }

  public int mark(int at) {
    return (char) CHARS.get(data, at + MARK);
  }

  public void setMark(int at, int mark) {
    CHARS.set(data, at + MARK, (char) mark);
  }

  public int keyOffset(int at) {
    return at + HEADER_BYTES;
  }

  public int keyLength(int at) {
    return (char) CHARS.get(data, at + KEY_LENGTH);
  }

  public int valueOffset(int at) {
    return keyOffset(at) + keyLength(at);
  }

  public int valueLength(int at) {
    return (char) CHARS.get(data, at + VALUE_LENGTH);
  }

  public void setValueLength(int at, int length) {
    CHARS.set(data, at + VALUE_LENGTH, (char) length);
  }

  public int valueRoom(int at) {
    return (char) CHARS.get(data, at + VALUE_ROOM);
  }

  boolean hasValue(int at, byte[] bytes, int offset, int length) {
    int from = valueOffset(at);
    return Arrays.equals(data, from, from + valueLength(at), bytes, offset, offset + length);
  }

  /** Keeps the first {@code kept} bytes of a value, and replaces the rest. */
  public void setValue(int at, int kept, byte[] bytes, int offset, int length) {
    System.arraycopy(bytes, offset, data, valueOffset(at) + kept, length);
    setValueLength(at, kept + length);
  }

  /** Returns the key's slot in the index, or the empty slot where the key would be inserted. */
  private int slotOf(EncodedKey key) {
    int hash = key.hash();
    int slot = hash & (index.length - 1);
    for (long entry = index[slot]; entry != 0; entry = index[slot]) {
      if ((int) (entry >>> Integer.SIZE) == hash && holds((int) entry - 1, key)) {
        break;
      }
      slot = (slot + 1) & (index.length - 1);
    }
    return slot;
  }

  private boolean holds(int at, EncodedKey key) {
    int from = keyOffset(at);
    return Arrays.equals(data, from, from + keyLength(at), key.bytes(), 0, key.length());
  }
}
