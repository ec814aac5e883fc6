package io.cairn.formats;

import java.nio.charset.Charset;
import org.jspecify.annotations.Nullable;

/**
 * What a table looks like, apart from its values. Immutable.
 *
 * @param encoding of files without a mark; null: UTF-8 or UTF-16
 * @param titled whether there are titles
 * @param separator 0: the one that fits is found
 * @param quotes whether they enclose fields
 * @param backslashes whether they say that the next character means itself
 * @param excel for a spreadsheet that opens what is written; null: for none
 */
record CsvStyle(
    @Nullable Charset encoding,
    boolean titled,
    char separator,
    boolean quotes,
    boolean backslashes,
    @Nullable Excel excel) {

  static final CsvStyle PLAIN = new CsvStyle(null, true, '\0', true, false, null);

  /**
   * How such a file is taken apart.
   *
   * @param found the separator, if none was said
   */
  Syntax syntax(char found, char lineEnd) {
    return new Syntax(
        separator == 0 ? found : separator,
        quotes ? '"' : '\0',
        backslashes ? '\\' : '\0',
        lineEnd);
  }

  CsvStyle encoding(Charset other) {
    return new CsvStyle(other, titled, separator, quotes, backslashes, excel);
  }

  CsvStyle withoutHeader() {
    return new CsvStyle(encoding, false, separator, quotes, backslashes, excel);
  }

  CsvStyle separator(char other) {
    return new CsvStyle(encoding, titled, other, quotes, backslashes, excel);
  }

  CsvStyle withoutQuotes() {
    return new CsvStyle(encoding, titled, separator, false, backslashes, excel);
  }

  CsvStyle withBackslashes() {
    return new CsvStyle(encoding, titled, separator, quotes, true, excel);
  }

  CsvStyle excel(Excel other) {
    return new CsvStyle(encoding, titled, other.separator(), quotes, backslashes, other);
  }
}
