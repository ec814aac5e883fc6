package io.cairn.flink.exact;

import java.nio.file.Path;
import java.util.List;
import org.apache.flink.table.api.bridge.java.StreamTableEnvironment;
import org.apache.flink.table.api.dataview.MapView;
import org.apache.flink.table.functions.AggregateFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a user's function gets the heap backend's behaviour inside an operator of SQL. */
@Tag("slow")
public final class SqlFunctionStateTest {

  /** SQL serializes this class as a row. */
  public static final class Counter {
    public long count;
  }

  /** The accumulator of {@link CountInPlace}. */
  public static final class Counters {
    public MapView<Long, Counter> rows = new MapView<>();
    public MapView<Long, long[]> arrays = new MapView<>();
  }

  /** Changes the values of its views, and does not put them back. */
  public static final class CountInPlace extends AggregateFunction<String, Counters> {
    private static final long serialVersionUID = 1;

    @Override
    public Counters createAccumulator() {
      return new Counters();
    }

    /** Flink calls this method for each row. */
    public void accumulate(Counters counters, Long number) throws Exception {
      if (!counters.rows.contains(0L)) {
        counters.rows.put(0L, new Counter());
        counters.arrays.put(0L, new long[1]);
      }
      counters.rows.get(0L).count++;
      counters.arrays.get(0L)[0] += number;
    }

    @Override
    public String getValue(Counters counters) {
      try {
        return counters.rows.contains(0L)
            ? counters.rows.get(0L).count + " " + counters.arrays.get(0L)[0]
            : "";
      } catch (Exception e) {
        throw new IllegalStateException(e);
      }
    }
  }

  @Test
  void aChangeToAValueOfAViewCountsAndIsInLaterCheckpoints(@TempDir Path directory)
      throws Exception {
    SameAsFlink.of(
            directory,
            (env, arguments) -> {
              StreamTableEnvironment tables = StreamTableEnvironment.create(env);
              tables.createTemporarySystemFunction("in_place", CountInPlace.class);
              tables.createTemporaryView("t", Numbers.read(env, arguments));
              String sql = "SELECT f0 % 3, in_place(f0) FROM t GROUP BY f0 % 3";
              Lines.write(tables.toChangelogStream(tables.sqlQuery(sql)), arguments);
              env.execute();
            })
        .comparing(Lines::addedUp)
        .check(List.of(Fault.CHECKPOINT, Fault.CHECKPOINT, Fault.KILL));
  }
}
