package io.cairn.api.bare;

import io.cairn.api.Internal;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Lets a tool show the tables of a {@link BareOperator} as the states of keys. Only one thread may
 * use an instance, and what it returns.
 */
@Internal
public interface TableDecoder {

  /**
   * Describes the tables of one operator.
   *
   * @param metadata for the name of each table, its metadata in all tasks
   * @param keyGroups the job's number of key groups
   */
  Tables open(Map<String, List<byte[]>> metadata, int keyGroups);

  /**
   * What is known about the tables of an operator.
   *
   * @param keys the keys of all decoded tables; empty if none can be decoded
   * @param decoded the tables that can be decoded, by name
   * @param internal the names of the tables that hold no state of the user's
   * @param problems for each thing that cannot be decoded, a sentence that says why
   */
  @Internal
  record Tables(
      Optional<Keys> keys,
      Map<String, Table> decoded,
      List<String> internal,
      List<String> problems) {}

  /** The kinds of state, each with the layout of its rows. */
  @Internal
  enum Kind {
    /** A row's prefix is a key and a window. */
    VALUE,
    /** As a value. A row's value has one byte before each element. */
    LIST,
    /** As a value. A row's suffix is the key in the map. */
    MAP,
    /** A row has no prefix. Its suffix is the time with its sign flipped, a key and a window. */
    EVENT_TIMERS,
    /** As the timers in event time. */
    PROCESSING_TIMERS
  }

  /**
   * One state.
   *
   * @param windows reads all that follows the key in a prefix or a timer; empty if the state has no
   *     windows
   * @param bytesAfterKey how many bytes follow the key in each prefix, or -1 if that varies
   * @param values reads the values or the elements; empty for timers
   */
  @Internal
  record Table(
      String title,
      Kind kind,
      Optional<Type> windows,
      int bytesAfterKey,
      Optional<Type> mapKeys,
      Optional<Type> values) {}

  /** Reads the values of one type. */
  @Internal
  interface Type {

    /** Returns a name for people. */
    String name();

    /** Returns the class of all values, or {@code Object} if they have no simple one. */
    Class<?> simpleClass();

    /** Returns a value as lists, maps and objects whose fields are meaningful. */
    @Nullable Object read(byte[] bytes) throws IOException;

    /** Returns the position after the value that begins at an offset. */
    int end(byte[] bytes, int offset) throws IOException;
  }

  /** The keys of an operator. */
  @Internal
  interface Keys {
    Type type();

    /** Returns the bytes of a key that a person has typed. */
    byte[] write(Typed key) throws IOException;

    /** Returns the key group in which a key's rows are stored. */
    int keyGroup(byte[] key) throws IOException;
  }

  /** A value that a person has typed. Its methods throw if it is not what is asked for. */
  @Internal
  interface Typed {
    <T> @Nullable T as(Class<T> type) throws IOException;

    /** Returns the fields of a tuple or a row. */
    List<Typed> fields(int count) throws IOException;
  }
}
