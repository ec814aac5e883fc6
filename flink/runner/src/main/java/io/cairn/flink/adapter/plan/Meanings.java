package io.cairn.flink.adapter.plan;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.flink.api.common.functions.RichFunction;
import org.apache.flink.api.common.typeutils.TypeSerializer;
import org.apache.flink.api.java.functions.KeySelector;
import org.apache.flink.core.memory.DataOutputSerializer;
import org.apache.flink.core.memory.DataOutputView;
import org.apache.flink.streaming.api.checkpoint.CheckpointedFunction;
import org.apache.flink.streaming.api.functions.aggregation.AggregationFunction;
import org.apache.flink.streaming.api.graph.StreamNode;
import org.apache.flink.streaming.api.operators.AbstractUdfStreamOperator;
import org.apache.flink.streaming.api.operators.SimpleOperatorFactory;
import org.apache.flink.streaming.api.operators.StreamFilter;
import org.apache.flink.streaming.api.operators.StreamFlatMap;
import org.apache.flink.streaming.api.operators.StreamMap;
import org.apache.flink.streaming.api.windowing.assigners.WindowAssigner;
import org.apache.flink.util.InstantiationUtil;

/**
 * Describes what the keyed state of an operator means, as far as that can be told from outside. The
 * description consists of <em>aspects</em>, such as the keys or the windows. Two versions of a job
 * disagree if both have an aspect, and give it different values.
 */
public final class Meanings {

  /** The aspect of an operator of SQL, whose value is its line in the plan. */
  private static final String SQL = "plan";

  private static final Pattern SQL_LINE = Pattern.compile("[A-Z]\\w*\\(\\w+=\\[.*");

  /** Matches the name of a result, which is not stored. A cast ends with a parenthesis. */
  private static final Pattern ALIAS = Pattern.compile(" AS [\\w$]+(?=[,\\]])");

  private static final Pattern WINDOWS =
      Pattern.compile("(Tumbling|Sliding)\\w+Windows\\([\\d, ]+\\)");

  private static final int BUFFER_BYTES = 256;

  private Meanings() {}

  private interface Probe {
    void write(MadeUpRecords madeUp, DataOutputView out) throws Exception;
  }

  /** Returns the aspects of an operator, one in each line. One without keyed state has none. */
  static String of(StreamNode node, String description) {
    KeySelector<?, ?>[] selectors = node.getStatePartitioners();
    if (selectors == null || selectors.length == 0 || isStateless(node)) {
      return "";
    }
    if (SQL_LINE.matcher(description).matches()) {
      return ofDescription(description);
    }
    StringBuilder aspects = new StringBuilder();
    TypeSerializer<?>[] inputs = node.getTypeSerializersIn();
    for (int i = 0; i < Math.min(selectors.length, inputs.length); i++) {
      aspects.append(
          probed("key function", i, inputs[i], keys(selectors[i], node.getStateKeySerializer())));
    }
    for (Object part : partsOf(node)) {
      if (part instanceof AggregationFunction<?> function) {
        aspects.append(probed("aggregation", 0, inputs[0], aggregates(function, inputs[0])));
      } else if (part instanceof WindowAssigner<?, ?>
          && WINDOWS.matcher(part.toString()).matches()) {
        aspects.append("windows=").append(part).append('\n');
      }
    }
    return aspects.toString();
  }

  /** Only a rich or a checkpointed function can reach the state of these operators. */
  private static boolean isStateless(StreamNode node) {
    return node.getOperatorFactory() instanceof SimpleOperatorFactory<?> factory
        && factory.getOperator() instanceof AbstractUdfStreamOperator<?, ?> operator
        && (operator instanceof StreamMap
            || operator instanceof StreamFlatMap
            || operator instanceof StreamFilter)
        && !(operator.getUserFunction() instanceof RichFunction
            || operator.getUserFunction() instanceof CheckpointedFunction);
  }

  /** Returns the aspects that follow from an operator's description alone. */
  public static String ofDescription(String description) {
    return SQL_LINE.matcher(description).matches()
        ? SQL + "=" + ALIAS.matcher(description).replaceAll("") + "\n"
        : "";
  }

  /** Describes the first aspect in which two versions of an operator disagree. */
  public static Optional<String> difference(String before, String now) {
    for (String line : now.lines().toList()) {
      String aspect = line.substring(0, line.indexOf('=') + 1);
      for (String old : before.lines().toList()) {
        if (old.startsWith(aspect) && !old.equals(line)) {
          return Optional.of(
              aspect.contains("#")
                  ? "its " + aspect.substring(0, aspect.indexOf('#')) + " gives other results"
                  : old.substring(aspect.length()) + " -> " + line.substring(aspect.length()));
        }
      }
    }
    return Optional.empty();
  }

  private static List<Object> partsOf(StreamNode node) {
    try {
      return ExactRestore.partsOf(node.getOperatorFactory());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @SuppressWarnings("unchecked") // The selector and the serializer belong to this input.
  private static Probe keys(KeySelector<?, ?> selector, TypeSerializer<?> keys) {
    return (madeUp, out) -> {
      KeySelector<Object, Object> copy =
          (KeySelector<Object, Object>) InstantiationUtil.clone(selector);
      for (Object record : madeUp.records()) {
        ((TypeSerializer<Object>) keys.duplicate()).serialize(copy.getKey(record), out);
      }
    };
  }

  @SuppressWarnings("unchecked") // The function aggregates the records of this input.
  private static Probe aggregates(AggregationFunction<?> function, TypeSerializer<?> records) {
    return (madeUp, out) -> {
      AggregationFunction<Object> copy =
          (AggregationFunction<Object>)
              InstantiationUtil.clone(function, Thread.currentThread().getContextClassLoader());
      Object result = madeUp.records().get(0);
      for (Object record : madeUp.records().subList(1, madeUp.records().size())) {
        result = copy.reduce(result, record);
      }
      ((TypeSerializer<Object>) records.duplicate()).serialize(result, out);
    };
  }

  /** Returns the line for a function's results, or nothing if it has none or they are random. */
  private static String probed(String what, int input, TypeSerializer<?> type, Probe probe) {
    String first = line(what, input, type, probe);
    return first.equals(line(what, input, type, probe)) ? first : "";
  }

  private static String line(String what, int input, TypeSerializer<?> type, Probe probe) {
    Optional<MadeUpRecords> madeUp = MadeUpRecords.of(type.duplicate());
    if (madeUp.isEmpty()) {
      return "";
    }
    DataOutputSerializer out = new DataOutputSerializer(BUFFER_BYTES);
    try {
      probe.write(madeUp.get(), out);
    } catch (Exception | AssertionError | LinkageError refused) {
      return ""; // The job's code may refuse a made-up record in any way.
    }
    return "%s#%d.%08x=%08x\n"
        .formatted(
            what, input, madeUp.get().shape().hashCode(), Arrays.hashCode(out.getCopyOfBuffer()));
  }
}
