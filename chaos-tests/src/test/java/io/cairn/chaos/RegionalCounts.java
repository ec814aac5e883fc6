package io.cairn.chaos;

import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobBuilder;
import io.cairn.api.KeyedContext;
import io.cairn.api.KeyedOperator;
import io.cairn.api.Output;
import io.cairn.api.Serializers;
import io.cairn.api.Stream;
import io.cairn.api.ValueState;
import io.cairn.api.generator.GeneratorSource;
import io.cairn.jdbc.Database;
import java.util.function.Function;

/** Two versions of a job that counts even and odd numbers, and writes each count to a table. */
@SuppressWarnings("SameNameButDifferent") // Two versions of a job have the same names.
final class RegionalCounts {
  private RegionalCounts() {}

  /** The first version. */
  public static final class First implements Job {
    /** The key. */
    public enum Region {
      NORTH,
      SOUTH
    }

    /** A row of the table. */
    public record Row(long number, long total) {}

    @Override
    public void define(JobBuilder job, JobArguments arguments) {
      numbers(job)
          .keyBy(number -> number % 2 == 0 ? Region.NORTH : Region.SOUTH, Region.class)
          .process("count", () -> new Count<Region, Row>("total", row -> row), Row.class)
          .sink("table", Database.at(arguments.text("database")).insert(Row.class, "counts"));
    }
  }

  /**
   * The second version. Its key has a new constant, and its rows have a new column. With the
   * argument {@code mistake}, it renames its state or fails at its first record.
   */
  public static final class Second implements Job {
    /** The key. */
    public enum Region {
      NORTH,
      SOUTH,
      EAST
    }

    /** A row of the table. */
    public record Row(long number, long total, String note) {}

    @Override
    public void define(JobBuilder job, JobArguments arguments) {
      String mistake = arguments.text("mistake", "none");
      Function<First.Row, Row> noted =
          row -> {
            if (mistake.equals("throws")) {
              throw new IllegalStateException("this version cannot count");
            }
            return new Row(row.number(), row.total(), "second");
          };
      String state = mistake.equals("renames") ? "sum" : "total";
      numbers(job)
          .keyBy(number -> number % 2 == 0 ? Region.NORTH : Region.SOUTH, Region.class)
          .process("count", () -> new Count<Region, Row>(state, noted), Row.class)
          .sink("table", Database.at(arguments.text("database")).insert(Row.class, "counts"));
    }
  }

  private static Stream<Long> numbers(JobBuilder job) {
    return job.source(
        "numbers", 1, () -> new GeneratorSource<Long>(n -> n, 0, 200), Serializers.longs());
  }

  private static final class Count<K, R> implements KeyedOperator<K, Long, R> {
    private final String state;
    private final Function<First.Row, R> row;
    private ValueState<Long> total;

    Count(String state, Function<First.Row, R> row) {
      this.state = state;
      this.row = row;
    }

    @Override
    public void open(KeyedContext context) {
      total = context.value(state, Serializers.longs());
    }

    @Override
    public void process(K key, Long number, Output<R> out) throws Exception {
      long now = total.getOr(0L) + 1;
      total.put(now);
      out.emit(row.apply(new First.Row(number, now)));
    }
  }
}
