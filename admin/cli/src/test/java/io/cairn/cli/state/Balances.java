package io.cairn.cli.state;

import io.cairn.api.Default;
import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobBuilder;
import io.cairn.api.KeyedContext;
import io.cairn.api.KeyedOperator;
import io.cairn.api.Output;
import io.cairn.api.RenamedFrom;
import io.cairn.api.Serializer;
import io.cairn.api.Serializers;
import io.cairn.api.ValueState;
import io.cairn.api.generator.GeneratorSource;
import io.cairn.testing.ListSink;
import java.util.ArrayList;
import java.util.function.LongFunction;

/** Three versions of a job that gives each of 2,000 keys one value. */
public final class Balances implements Job {
  static final int KEYS = 2_000;

  public record First(int sum) {}

  public record Second(@Default("basic") String tier, @RenamedFrom("sum") long balance) {}

  public record Third(String text) {}

  @Override
  public void define(JobBuilder job, JobArguments arguments) {
    int version = (int) arguments.integer("version", 1, 3, 1);
    job.source("in", 1, () -> new GeneratorSource<Long>(n -> n, KEYS, 0), Serializers.longs())
        .keyBy(key -> key, Serializers.longs())
        .process("ledger", 2, () -> ledger(version), Serializers.longs())
        .sink("out", 1, () -> new ListSink<>(new ArrayList<Long>()));
  }

  private static KeyedOperator<Long, Long, Long> ledger(int version) {
    return switch (version) {
      case 1 -> new Ledger<>(Serializers.of(First.class), key -> new First((int) key));
      case 2 -> new Ledger<>(Serializers.of(Second.class), key -> new Second("new", key));
      default ->
          new Ledger<>(
              Serializers.of(Third.class)
                  .migratedFrom(First.class, old -> new Third("was " + old.sum())),
              key -> new Third("new"));
    };
  }

  @SuppressWarnings("NullAway.Init") // open sets the field before any other call
  private static final class Ledger<T> implements KeyedOperator<Long, Long, Long> {
    private final Serializer<T> type;
    private final LongFunction<T> values;
    private ValueState<T> account;

    Ledger(Serializer<T> type, LongFunction<T> values) {
      this.type = type;
      this.values = values;
    }

    @Override
    public void open(KeyedContext context) {
      account = context.value("account", type);
    }

    @Override
    public void process(Long key, Long record, Output<Long> out) {
      if (account.get() == null) {
        account.put(values.apply(key));
      }
    }
  }
}
