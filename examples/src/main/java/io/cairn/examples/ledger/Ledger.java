package io.cairn.examples.ledger;

import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobBuilder;
import io.cairn.api.Output;
import io.cairn.api.ValueState;
import io.cairn.api.files.FileSource;
import io.cairn.api.files.TransactionalFileSink;
import io.cairn.formats.Csv;
import java.net.URI;

/**
 * An example of {@code flatMap} and {@code mapWithState}. The job books transfers by double entry:
 * each transfer is taken from one account and added to another. The entries of an account are
 * numbered without a gap, and each balance is the previous balance plus the entry. All entries
 * together add up to zero. This holds through any failure, because no transfer is lost or booked
 * twice.
 *
 * <p>The argument {@code input} is a CSV file with the columns of {@link Transfer}. The argument
 * {@code output} is a directory for CSV files of {@link Entry entries}.
 */
public final class Ledger implements Job {

  /** A payment from one account to another. */
  public record Transfer(String id, String from, String to, long cents) {

    /**
     * Returns this transfer if it is valid.
     *
     * @throws IllegalArgumentException if it cannot be booked
     */
    Transfer checked() {
      if (cents <= 0 || from.equals(to) || from.isEmpty() || to.isEmpty()) {
        throw new IllegalArgumentException(
            "a transfer of " + cents + " cents from '" + from + "' to '" + to + "'");
      }
      return this;
    }
  }

  /**
   * One side of a transfer.
   *
   * @param cents the amount, which is negative for the paying account
   */
  record Posting(String account, String transfer, long cents) {}

  /**
   * A line in the statement of an account.
   *
   * @param number the number of the entry within its account, from 1
   * @param balance the balance after this entry
   */
  public record Entry(String account, long number, String transfer, long cents, long balance) {}

  @Override
  public void define(JobBuilder job, JobArguments arguments) {
    URI input = arguments.location("input");
    URI output = arguments.location("output");
    job.parallelism(2)
        .source(
            "transfers",
            FileSource.records(input, Csv.of(Transfer.class).as(Transfer::checked)),
            Transfer.class)
        .flatMap(Ledger::post, Posting.class)
        .keyBy(Posting::account, String.class)
        .mapWithState("accounts", Entry.class, Ledger::book, Entry.class)
        .sink("entries", () -> new TransactionalFileSink<>(output, Csv.of(Entry.class)));
  }

  static void post(Transfer transfer, Output<Posting> out) throws Exception {
    out.emit(new Posting(transfer.from(), transfer.id(), -transfer.cents()));
    out.emit(new Posting(transfer.to(), transfer.id(), transfer.cents()));
  }

  /** Books a posting. The state of each account is its last entry. */
  static Entry book(Posting posting, ValueState<Entry> last) {
    Entry before = last.getOr(new Entry(posting.account(), 0, "", 0, 0));
    Entry entry =
        new Entry(
            posting.account(),
            before.number() + 1,
            posting.transfer(),
            posting.cents(),
            Math.addExact(before.balance(), posting.cents()));
    last.put(entry);
    return entry;
  }
}
