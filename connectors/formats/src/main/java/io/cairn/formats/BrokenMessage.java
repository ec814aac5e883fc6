package io.cairn.formats;

import io.cairn.api.BadRecordException;
import io.cairn.api.files.BrokenRecordException;

/**
 * Gives the refusal of a message a reason that may be shown to everybody, as {@link
 * MessageForm#read} describes.
 */
final class BrokenMessage {

  private BrokenMessage() {}

  /** A refusal whose reason quotes nothing of the message. */
  static BrokenRecordException because(String reason) {
    BrokenRecordException broken = new BrokenRecordException(reason);
    return summarized(broken, String.valueOf(broken.getMessage()));
  }

  /** Adds a reason without values to a refusal that may quote some. */
  static BrokenRecordException summarized(BrokenRecordException broken, String reason) {
    broken.addSuppressed(new BadRecordException(reason));
    return broken;
  }

  /**
   * For a refusal by {@link RecordMapping#make}, which begins with the field's name if it has one.
   */
  static BrokenRecordException unfit(BrokenRecordException broken, RecordMapping<?> mapping) {
    String record = mapping.type().getSimpleName();
    String said = String.valueOf(broken.getMessage());
    for (String field : mapping.calledInFile()) {
      if (said.startsWith(field + " ")
          || said.startsWith(field + ".")
          || said.startsWith(field + "[")) {
        return summarized(broken, "its field " + field + " is missing or does not fit " + record);
      }
    }
    return summarized(broken, "its values do not make a valid " + record);
  }
}
