package io.cairn.flink.adapter.plan;

import java.util.Set;
import java.util.regex.Pattern;
import org.apache.flink.api.connector.source.Boundedness;
import org.apache.flink.api.connector.source.lib.NumberSequenceSource;
import org.apache.flink.streaming.api.operators.SourceOperatorFactory;

/** Tells the sources that end from the endless ones. What a source declares is not always right. */
final class BoundedSources {
  /**
   * A generator of this many records counts as endless. Programs write the largest int or long for
   * "no end", and the generator still declares that it is bounded.
   */
  private static final long ENDLESS_RECORDS = Integer.MAX_VALUE;

  /** Flink's source functions that end. Their packages differ between versions of Flink. */
  private static final Pattern ENDING_FUNCTIONS =
      Pattern.compile(
          "org\\.apache\\.flink\\..*\\.(FromElementsFunction|InputFormatSourceFunction)");

  /** The parts of Flink's source functions that may have a limit, as SQL's datagen uses them. */
  private static final Pattern GENERATORS =
      Pattern.compile(
          "org\\.apache\\.flink\\.streaming\\..*"
              + "\\.(DataGeneratorSource|SequenceGenerator|StatefulSequenceSource)");

  private static final Set<String> LIMITS = Set.of("numberOfRows", "end");

  private static final Pattern KAFKA = Pattern.compile("org\\.apache\\.flink\\..*\\.KafkaSource");
  private static final Pattern NO_STOP = Pattern.compile(".*\\.NoStoppingOffsetsInitializer");

  private BoundedSources() {}

  /** Returns whether a source ends by itself. As in Flink, an unknown function does not. */
  static boolean ends(OperatorParts source) {
    if (source.node().getOperatorFactory() instanceof SourceOperatorFactory<?> factory) {
      return factory.getBoundedness() == Boundedness.BOUNDED
          ? source.parts().stream().noneMatch(BoundedSources::isEndlessSequence)
          : stopsAtOffsets(source);
    }
    return source.has(ENDING_FUNCTIONS)
        || source
            .fieldsIn(GENERATORS)
            .filter(field -> LIMITS.contains(field.getKey()))
            .anyMatch(limit -> limit.getValue() instanceof Long last && last < ENDLESS_RECORDS);
  }

  private static boolean isEndlessSequence(Object part) {
    return part instanceof NumberSequenceSource numbers
        && Long.compareUnsigned(numbers.getTo() - numbers.getFrom(), ENDLESS_RECORDS - 1) >= 0;
  }

  /** Kafka's source can have stopping offsets although it declares that it is unbounded. */
  private static boolean stopsAtOffsets(OperatorParts source) {
    return source.has(KAFKA) && !source.has(NO_STOP);
  }
}
