package io.cairn.formats.json;

import io.cairn.api.files.BrokenRecordException;
import io.cairn.formats.mapping.RecordMapping;
import io.cairn.formats.mapping.RecordType;
import io.cairn.formats.mapping.SpellingRules;
import io.cairn.formats.mapping.UnfitValueException;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads selected components of a Java record from a JSON object. The object need not have all of
 * the record's fields. For example, it may hold only the key of a deleted row. Names and values are
 * interpreted as in {@code Messages.json}. The module {@code cairn-connect} uses this class. This
 * class is not thread-safe.
 */
public final class JsonComponents {
  private final RecordType record;
  private final JsonInput input;

  /** Creates a reader for the components of the given record type. */
  public JsonComponents(RecordType record) {
    this.record = record;
    this.input = new JsonInput(JacksonMappers.json(), SpellingRules.STANDARD);
  }

  /**
   * Returns the name of the component that a field with this name is read into, if there is one.
   */
  public Optional<String> componentOf(String field) {
    int index = input.names(record, record.names()).find(field);
    return index < 0 ? Optional.empty() : Optional.of(record.names().get(index));
  }

  /**
   * Reads the given components, and converts each value to the type of its component.
   *
   * @return the values by component name, without those that are null
   * @throws BrokenRecordException if the JSON is not an object, or a value does not fit its
   *     component
   */
  public Map<String, Object> read(byte[] json, Collection<String> components)
      throws BrokenRecordException {
    Object found = input.parse(factory -> factory.createParser(json), record);
    if (!(found instanceof @Nullable Object[] raw) || raw.length != record.names().size()) {
      throw new BrokenRecordException("it is not a JSON object");
    }
    Map<String, Object> values = new HashMap<>();
    for (int i = 0; i < raw.length; i++) {
      RecordType.Component component = record.components().get(i);
      if (!components.contains(component.name())) {
        continue;
      }
      try {
        Object value = component.type().from(raw[i], SpellingRules.STANDARD);
        if (value != null) {
          values.put(component.name(), value);
        }
      } catch (UnfitValueException e) {
        throw RecordMapping.broken(e.in(component.name()));
      }
    }
    return values;
  }
}
