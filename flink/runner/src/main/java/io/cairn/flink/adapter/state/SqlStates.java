package io.cairn.flink.adapter.state;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.regex.Pattern;
import org.apache.flink.streaming.api.operators.AbstractUdfStreamOperator;
import org.apache.flink.streaming.api.operators.StreamOperator;

/**
 * Decides which states of a job on the heap backend get copies nevertheless. The operators of
 * Flink's SQL work with either backend, and serializing one of their rows mostly copies its bytes.
 * That costs no more than caching the six objects that the row consists of.
 */
final class SqlStates {

  /** The package of the operators and functions of Flink's SQL. */
  private static final String SQL = "org.apache.flink.table.runtime.";

  /** The package of the operators that hand their state to a user's process table function. */
  private static final String PROCESS_TABLE = SQL + "operators.process.";

  /**
   * Matches the states behind the {@code MapView} and {@code ListView} of SQL's aggregate
   * functions, such as {@code agg0$pages}. Savepoints depend on these names, so Flink keeps them.
   */
  private static final Pattern FUNCTION_VIEW = Pattern.compile("agg\\d+\\$.*");

  /**
   * Finds the serializer of a collection or of a user's object in the snapshot of a format. A row's
   * serializer does not show those of its fields, but its snapshot has the names of their classes.
   */
  private static final Pattern GROWING = Pattern.compile("(List|Map|RawValueData)Serializer");

  private SqlStates() {}

  /** Returns whether an operator is one of SQL's own. */
  static boolean isSql(StreamOperator<?> operator) {
    Object code =
        operator instanceof AbstractUdfStreamOperator<?, ?> wrapper
            ? wrapper.getUserFunction()
            : operator;
    String name = code.getClass().getName();
    return name.startsWith(SQL) && !name.startsWith(PROCESS_TABLE);
  }

  /**
   * Returns whether a state of such an operator must hold objects. A user's function need not store
   * what it changes in a view. A value that can grow, such as the sorted map of a rank or a user's
   * accumulator, must not be serialized for each record.
   */
  static boolean needsObjects(String name, StateFormat format) {
    return FUNCTION_VIEW.matcher(name).matches()
        || (format.layout() == StateFormat.Layout.VALUE
            && GROWING.matcher(new String(format.snapshot(), ISO_8859_1)).find());
  }
}
