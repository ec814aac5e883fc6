package io.cairn.chaos.workload;

import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobBuilder;
import io.cairn.api.KeyedContext;
import io.cairn.api.KeyedOperator;
import io.cairn.api.Output;
import io.cairn.api.Serializer;
import io.cairn.api.Serializers;
import io.cairn.api.ValueState;
import io.cairn.api.files.TransactionalFileSink;
import io.cairn.api.generator.GeneratorSource;
import java.net.URI;
import java.util.Random;

/**
 * A job that transfers money between accounts. The operator {@code give} debits one account, and
 * after a shuffle the operator {@code take} credits another.
 *
 * <p>An account's balance is the sum of two states: {@code giving}, which starts at {@link
 * #INITIAL}, and {@code taken}, which starts at 0. In every checkpoint, the balances and the
 * in-flight transfers must add up to {@link #TOTAL}.
 *
 * <pre>transfers --by giver--&gt; give --by taker--&gt; take --&gt; receipts</pre>
 */
public final class Bank implements Job {
  static final long ACCOUNTS = 500;
  static final long INITIAL = 1_000;
  static final long TOTAL = ACCOUNTS * INITIAL;
  static final int PARALLELISM = 2;

  /**
   * The id of the debiting operator. The next three constants are the id of the crediting operator
   * and the names of the two operators' states.
   */
  static final String GIVE = "give";

  static final String TAKE = "take";
  static final String GIVING = "giving";
  static final String TAKEN = "taken";

  static final Serializer<Transfer> TRANSFERS = Serializers.records(Transfer.class);

  static final String OUTPUT = "output";
  static final String RATE = "ratePerSecond";

  private static final int HIGHEST = 50;

  /** One transfer. Its accounts and its amount are derived from its number. */
  record Transfer(long number, long from, long to, long amount) {
    static Transfer of(long number) {
      Random random = new Random(number);
      long from = random.nextInt((int) ACCOUNTS);
      long to = (from + 1 + random.nextInt((int) ACCOUNTS - 1)) % ACCOUNTS;
      return new Transfer(number, from, to, 1 + random.nextInt(HIGHEST));
    }

    String receipt() {
      return number + " " + from + " " + to + " " + amount;
    }
  }

  @Override
  public void define(JobBuilder job, JobArguments arguments) {
    long rate = arguments.integer(RATE, 1, 1_000_000, 500);
    URI output = URI.create(arguments.text(OUTPUT));
    job.source(
            "transfers", PARALLELISM, () -> new GeneratorSource<>(Transfer::of, 0, rate), TRANSFERS)
        .keyBy(Transfer::from, Serializers.longs())
        .process(GIVE, PARALLELISM, Give::new, TRANSFERS)
        .keyBy(Transfer::to, Serializers.longs())
        .process(TAKE, PARALLELISM, Take::new, Serializers.string())
        .sink("receipts", PARALLELISM, () -> new TransactionalFileSink<>(output, line -> line));
  }

  /** Debits the giver's account. An account may be overdrawn. */
  static final class Give implements KeyedOperator<Long, Transfer, Transfer> {
    @SuppressWarnings("NullAway.Init") // open sets this field before any use.
    private ValueState<Long> giving;

    @Override
    public void open(KeyedContext context) {
      giving = context.value(GIVING, Serializers.longs());
    }

    @Override
    public void process(Long key, Transfer transfer, Output<Transfer> out) throws Exception {
      giving.put(giving.getOr(INITIAL) - transfer.amount());
      out.emit(transfer);
    }
  }

  /** Credits the taker's account. */
  static final class Take implements KeyedOperator<Long, Transfer, String> {
    @SuppressWarnings("NullAway.Init") // open sets this field before any use.
    private ValueState<Long> taken;

    @Override
    public void open(KeyedContext context) {
      taken = context.value(TAKEN, Serializers.longs());
    }

    @Override
    public void process(Long key, Transfer transfer, Output<String> out) throws Exception {
      taken.put(taken.getOr(0L) + transfer.amount());
      out.emit(transfer.receipt());
    }
  }
}
