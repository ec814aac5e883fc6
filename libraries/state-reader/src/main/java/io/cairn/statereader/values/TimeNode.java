package io.cairn.statereader.values;

import com.fasterxml.jackson.databind.node.TextNode;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.format.DateTimeFormatter;

/**
 * A date or a time as ISO 8601 text. It keeps the value, so that nobody needs to parse it again.
 */
public final class TimeNode extends TextNode {
  private static final long serialVersionUID = 1L;

  private final transient Object time;

  /** Creates the node of an {@code Instant}, {@code LocalDate}, {@code LocalTime} or both. */
  public TimeNode(Object time) {
    super(text(time));
    this.time = time;
  }

  private static String text(Object time) {
    // Unlike toString(), these formats never leave out the seconds, which SQL engines expect.
    if (time instanceof LocalDateTime local) {
      return DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(local);
    }
    return time instanceof LocalTime local
        ? DateTimeFormatter.ISO_LOCAL_TIME.format(local)
        : time.toString();
  }

  /** Returns the value. */
  public Object time() {
    return time;
  }
}
