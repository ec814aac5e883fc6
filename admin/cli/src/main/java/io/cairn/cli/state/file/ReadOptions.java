package io.cairn.cli.state.file;

import java.nio.charset.Charset;
import org.jspecify.annotations.Nullable;

/**
 * What the user has said about a file that is imported.
 *
 * @param encoding the encoding of a text file without a byte-order mark, or null to detect it
 * @param decimalMark the decimal mark of a CSV file, or null to refuse ambiguous numbers
 * @param allowNull whether a component of a record may be null
 * @param asWritten whether to accept what looks as if a spreadsheet had changed it
 */
public record ReadOptions(
    @Nullable Charset encoding,
    @Nullable DecimalMark decimalMark,
    boolean allowNull,
    boolean asWritten) {
  /** The character before the fraction of a number. The other one separates thousands. */
  public enum DecimalMark {
    POINT,
    COMMA
  }
}
