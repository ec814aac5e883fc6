package io.cairn.storage.entries;

import io.cairn.api.CheckFinding;
import io.cairn.api.DescribedSerializer;
import io.cairn.api.Serializer;
import io.cairn.encoding.migration.SchemaHistory;
import io.cairn.encoding.schema.Schema;
import io.cairn.encoding.typed.DeclaredType;
import io.cairn.storage.state.operator.OperatorStateStore;
import io.cairn.storage.state.schema.SchemaRules;
import io.cairn.storage.state.value.IncompatibleStateException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Keeps the schema of each list of operator state in an entry beside the list.
 *
 * <p>The entry is a list too. Code may declare a list late, so the tasks that a rescale puts
 * together may not all have opened it with the same version of the job.
 */
public final class ListSchemas {
  private ListSchemas() {}

  /** Returns the name of the entry with the schema of a list, such as {@code list/pending}. */
  public static String entryOf(String list) {
    return OperatorStateStore.SCHEMA_PREFIX + list;
  }

  /** Returns the type of a list with these elements. */
  private static DeclaredType typeOf(Serializer<?> elements) {
    return DeclaredType.container(
        "list", Schema.Brackets.ANGLE, List.of(DescribedSerializer.typeOf(elements)));
  }

  /**
   * Opens a list with the type that the code declares.
   *
   * @param isEmpty whether the task has restored no element of the list
   * @throws IncompatibleStateException if the elements cannot be converted to that type
   */
  public static SchemaRules.Opened open(
      String list,
      boolean isEmpty,
      Serializer<?> elements,
      OperatorStateStore state,
      SchemaRules rules) {
    String name = list.substring(OperatorStateNames.LIST.length());
    DeclaredType type = typeOf(elements);
    List<SchemaHistory> stored = state.names().contains(list) ? read(list, state) : List.of();
    if (stored.isEmpty() && !isEmpty && hasRecords(type)) {
      rules
          .findings()
          .accept(
              CheckFinding.notChecked(
                  ("state %s was stored without its schema, and is read as it is; change its type"
                          + " only after a checkpoint of this release")
                      .formatted(name)));
    }
    try {
      return rules.open(name, stored, type);
    } catch (IncompatibleStateException e) {
      if (!isEmpty) {
        throw e;
      }
      String text = "state %s has another type, which works only if it is empty in all tasks";
      rules.findings().accept(CheckFinding.notChecked(text.formatted(name)));
      return rules.open(name, List.of(), type);
    }
  }

  private static boolean hasRecords(DeclaredType list) {
    return list.all().stream()
        .anyMatch(type -> !type.members().all().isEmpty() || !type.migrations().isEmpty());
  }

  private static List<SchemaHistory> read(String list, OperatorStateStore state) {
    List<SchemaHistory> histories = new ArrayList<>();
    try {
      for (byte[] bytes :
          Objects.requireNonNullElse(state.getList(entryOf(list)), List.<byte[]>of())) {
        histories.add(SchemaHistory.read(bytes));
      }
    } catch (IOException e) {
      throw new IncompatibleStateException(
          "the schema of " + list + " cannot be read: " + e.getMessage());
    }
    return histories;
  }

  /** Records the schema of a list whose elements have all been written again. */
  public static void keep(String list, SchemaHistory history, OperatorStateStore state) {
    state.putList(
        entryOf(list),
        OperatorStateStore.Redistribution.UNION,
        List.of(history.migrated().bytes()));
  }
}
