package io.cairn.api.files;

/**
 * Turns a line of text into a record. Each task calls it from its own thread.
 *
 * @param <T> the record type
 */
@FunctionalInterface
public interface LineParser<T> {

  /**
   * Parses one line.
   *
   * @param line the line without its line terminator. It is never empty.
   * @return the record, or null to skip the line, for example because it is a comment
   * @throws Exception if the line is a bad record. The exception's message should say why.
   */
  T parse(String line) throws Exception;
}
