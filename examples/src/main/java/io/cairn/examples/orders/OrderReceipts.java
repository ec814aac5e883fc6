package io.cairn.examples.orders;

import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobBuilder;
import io.cairn.api.KeyedContext;
import io.cairn.api.KeyedOperator;
import io.cairn.api.Output;
import io.cairn.api.Stream;
import io.cairn.api.ValueState;
import io.cairn.api.files.FileSource;
import io.cairn.api.files.TransactionalFileSink;
import java.net.URI;

/**
 * An example of a union and of operator state. The job writes a receipt for each order that has
 * been paid.
 *
 * <p>The arguments {@code orders} and {@code payments} are URIs of files with lines {@code
 * order,cents}. The argument {@code output} is the URI of a directory, and {@code parallelism} is
 * the number of tasks of each operator.
 *
 * <pre>
 * orders ---+
 *           +--by order--&gt; match --&gt; receipts --&gt; results
 * payments -+
 * </pre>
 */
public final class OrderReceipts implements Job {

  @Override
  public void define(JobBuilder job, JobArguments arguments) {
    int parallelism = (int) arguments.integer("parallelism", 1, JobBuilder.DEFAULT_KEY_GROUPS, 2);
    URI output = arguments.location("output");
    job.parallelism(parallelism);
    source(job, "orders", false, arguments)
        .union(source(job, "payments", true, arguments))
        .keyBy(Entry::order, String.class)
        .process("match", Match::new, String.class)
        .process("receipts", ReceiptNumbers::new, String.class)
        .sink("results", () -> new TransactionalFileSink<>(output, line -> line));
  }

  private static Stream<Entry> source(
      JobBuilder job, String id, boolean payment, JobArguments arguments) {
    URI file = arguments.location(id);
    return job.source(id, FileSource.lines(file, line -> Entry.parse(line, payment)), Entry.class);
  }

  /**
   * A line of either input. A union needs one type for both inputs, so the flag {@code payment}
   * tells orders and payments apart.
   *
   * @param order the id of the order
   * @param payment true for a payment, and false for an order
   */
  record Entry(String order, boolean payment, long cents) {
    static Entry parse(String line, boolean payment) {
      String[] fields = line.split(",", -1);
      if (fields.length != 2) {
        throw new IllegalArgumentException("not an order and cents: \"" + line + "\"");
      }
      return new Entry(fields[0], payment, Long.parseLong(fields[1].strip()));
    }
  }

  /** Keeps an order until its payment arrives, or a payment until its order arrives. */
  static final class Match implements KeyedOperator<String, Entry, String> {
    @SuppressWarnings("NullAway.Init") // open sets it before any other call
    private ValueState<Entry> waiting;

    @Override
    public void open(KeyedContext context) {
      waiting = context.value("waiting", Entry.class);
    }

    @Override
    public void process(String order, Entry entry, Output<String> out) throws Exception {
      Entry other = waiting.get();
      if (other == null) {
        waiting.put(entry);
      } else if (other.payment() != entry.payment() && other.cents() == entry.cents()) {
        waiting.clear();
        out.emit(order + " " + entry.cents());
      }
    }
  }
}
