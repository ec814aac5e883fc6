package io.cairn.formats.csv;

import io.cairn.formats.text.Syntax;
import java.nio.charset.Charset;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a CSV format that concern the structure of a file and not its values. This class
 * is immutable.
 *
 * @param encoding the encoding of files without a byte-order mark, or null for UTF-8
 * @param hasHeader whether files have a header
 * @param separator the field separator, or 0 to detect it
 * @param quotes whether fields may be enclosed in quotes
 * @param backslashes whether a backslash escapes the next character
 * @param excel the conventions of the Excel that opens the files, or null if they are not for Excel
 */
public record CsvStyle(
    @Nullable Charset encoding,
    boolean hasHeader,
    char separator,
    boolean quotes,
    boolean backslashes,
    @Nullable Excel excel) {

  public static final CsvStyle PLAIN = new CsvStyle(null, true, '\0', true, false, null);

  /**
   * Returns the syntax with which a file of this style is split.
   *
   * @param found the separator to use if this style has none
   */
  public Syntax syntax(char found, char lineEnd) {
    return new Syntax(
        separator == 0 ? found : separator,
        quotes ? '"' : '\0',
        backslashes ? '\\' : '\0',
        lineEnd);
  }

  public CsvStyle encoding(Charset other) {
    return new CsvStyle(other, hasHeader, separator, quotes, backslashes, excel);
  }

  public CsvStyle withoutHeader() {
    return new CsvStyle(encoding, false, separator, quotes, backslashes, excel);
  }

  public CsvStyle separator(char other) {
    return new CsvStyle(encoding, hasHeader, other, quotes, backslashes, excel);
  }

  public CsvStyle withoutQuotes() {
    return new CsvStyle(encoding, hasHeader, separator, false, backslashes, excel);
  }

  public CsvStyle withBackslashes() {
    return new CsvStyle(encoding, hasHeader, separator, quotes, true, excel);
  }

  public CsvStyle excel(Excel other) {
    return new CsvStyle(encoding, hasHeader, other.separator(), quotes, backslashes, other);
  }
}
