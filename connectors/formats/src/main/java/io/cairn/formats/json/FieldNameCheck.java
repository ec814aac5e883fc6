package io.cairn.formats.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.cairn.api.files.BrokenRecordException;
import io.cairn.formats.mapping.ColumnNames;
import io.cairn.formats.mapping.RecordMapping;
import io.cairn.formats.text.TextRecords;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.apache.commons.text.similarity.LevenshteinDistance;

/**
 * Detects misspelled component names in a job's Java record, by comparing them with the fields of
 * the first objects in a JSON Lines file. A missing field alone is not an error, because many
 * writers omit null values. The check fails if none of the components matches a field. It also
 * fails if a component has no field, while an unused field has nearly the component's name.
 */
record FieldNameCheck(RecordMapping<?> mapping, ObjectMapper mapper) {

  /** The number of objects that are checked. */
  private static final int OBJECTS = 100;

  private static final int SHOWN_NAMES = 12;

  /**
   * Two names count as nearly equal if their edit distance is at most the length of the shorter
   * name divided by this number.
   */
  private static final int LETTERS_PER_EDIT = 4;

  /**
   * Checks the first objects, and then closes {@code lines}.
   *
   * @throws IOException if a component appears to be misspelled; the message names it
   */
  void check(TextRecords lines) throws IOException {
    Set<String> fields = new LinkedHashSet<>();
    try (lines) {
      for (int i = 0; i < OBJECTS && !lines.isAtEnd(); i++) {
        addFields(lines, fields);
      }
    }
    if (fields.isEmpty()) {
      return;
    }
    JsonNames names = new JsonNames(mapping.fileNames());
    boolean[] found = new boolean[mapping.record().components().size()];
    Set<String> unwanted = new LinkedHashSet<>();
    for (String field : fields) {
      int component = names.find(field);
      if (component >= 0) {
        found[component] = true;
      } else {
        unwanted.add(field);
      }
    }
    boolean any = false;
    for (boolean one : found) {
      any |= one;
    }
    for (int i = 0; i < found.length; i++) {
      String columnName = mapping.fileNames().get(i);
      boolean needed = !mapping.record().components().get(i).type().mayBeAbsent();
      if (!found[i]
          && needed
          && (!any || unwanted.stream().anyMatch(one -> isNearly(one, columnName)))) {
        List<String> shown = fields.stream().limit(SHOWN_NAMES).toList();
        throw new IOException(
            "it has no field '" + columnName + "'; its objects have " + String.join(", ", shown));
      }
    }
  }

  private void addFields(TextRecords lines, Set<String> fields) throws IOException {
    try (JsonParser in = mapper.getFactory().createParser(lines.next())) {
      if (in.nextToken() == JsonToken.START_OBJECT) {
        while (in.nextToken() == JsonToken.FIELD_NAME) {
          fields.add(in.currentName());
          in.nextToken();
          in.skipChildren();
        }
      }
    } catch (BrokenRecordException | JsonProcessingException e) {
      return; // The reader reports the bad line when it gets there.
    }
  }

  /** Returns whether two names differ only by typing errors, measured by their edit distance. */
  private static boolean isNearly(String one, String other) {
    String from = ColumnNames.plain(one);
    String to = ColumnNames.plain(other);
    if (from.replaceAll("\\d", "").equals(to.replaceAll("\\d", ""))) {
      return false; // Names such as address1 and address2 are different fields, not typing errors.
    }
    return LevenshteinDistance.getDefaultInstance().apply(from, to)
        <= Math.min(from.length(), to.length()) / LETTERS_PER_EDIT;
  }
}
