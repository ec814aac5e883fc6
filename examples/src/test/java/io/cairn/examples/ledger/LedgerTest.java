package io.cairn.examples.ledger;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.files.TransactionalFileSink;
import io.cairn.examples.ledger.Ledger.Entry;
import io.cairn.examples.ledger.Ledger.Posting;
import io.cairn.formats.Csv;
import io.cairn.formats.Records;
import io.cairn.local.LocalJob;
import io.cairn.local.LocalJobException;
import io.cairn.testing.SinkContract;
import io.cairn.testing.StreamRun;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class LedgerTest {
  private static final int TRANSFERS = 3_000;
  private static final int ACCOUNTS = 40;

  @TempDir Path directory;

  @Test
  void aBalanceFollowsFromTheOneBeforeAlsoAfterAFailure() throws Exception {
    try (var account =
        StreamRun.of(
            Posting.class,
            postings ->
                postings
                    .keyBy(Posting::account, String.class)
                    .mapWithState("accounts", Entry.class, Ledger::book, Entry.class))) {
      account.process(new Posting("ann", "t1", -500));
      account.checkpoint();
      account.process(new Posting("ann", "t2", 200));
      account.fail(); // t2 is read again
      assertEquals(
          List.of(new Entry("ann", 1, "t1", -500, -500), new Entry("ann", 2, "t2", 200, -300)),
          account.emitted());
    }
  }

  @Test
  void theBooksBalance() throws Exception {
    Random random = new Random(1);
    StringBuilder table = new StringBuilder("Transfers of a made-up day\n\nFrom;To;Cents;ID\n");
    Map<String, Long> balances = new HashMap<>();
    for (int i = 0; i < TRANSFERS; i++) {
      int from = random.nextInt(ACCOUNTS);
      int to = (from + 1 + random.nextInt(ACCOUNTS - 1)) % ACCOUNTS;
      long cents = 1L + random.nextInt(100_000);
      table.append("a%d;a%d;%d;t%d%n".formatted(from, to, cents, i));
      balances.merge("a" + from, -cents, Long::sum);
      balances.merge("a" + to, cents, Long::sum);
    }
    run(table.toString());

    List<Entry> entries = Records.in(directory.resolve("out/committed"), Csv.of(Entry.class));
    assertEquals(2 * TRANSFERS, entries.size());
    assertEquals(0, entries.stream().mapToLong(Entry::cents).sum());
    Map<String, Entry> last = new HashMap<>();
    for (Entry entry : entries.stream().sorted(Comparator.comparing(Entry::number)).toList()) {
      Entry before = last.put(entry.account(), entry);
      assertEquals(before == null ? 1 : before.number() + 1, entry.number());
      assertEquals((before == null ? 0 : before.balance()) + entry.cents(), entry.balance());
    }
    Map<String, Long> booked = new HashMap<>();
    last.forEach((account, entry) -> booked.put(account, entry.balance()));
    assertEquals(balances, booked);
  }

  @Test
  void aTransferThatNobodyCanBookEndsTheJobWithItsLine() {
    LocalJobException failed =
        assertThrows(
            LocalJobException.class, () -> run("id,from,to,cents\nt1,ann,bob,5\nt2,ann,ann,5\n"));
    assertTrue(
        failed.getMessage().contains("3: bad record: a transfer of 5 cents from 'ann' to 'ann'"),
        failed.getMessage());
  }

  @Test
  void theSinkWritesEachEntryOnce() throws Exception {
    Csv<Entry> format = Csv.of(Entry.class);
    SinkContract.check(
        () -> new TransactionalFileSink<Entry>(directory.toUri(), format),
        number -> new Entry("a", number, "t", 1, 1),
        () -> Records.in(directory.resolve("committed"), format));
  }

  private void run(String table) throws Exception {
    Path input = Files.writeString(directory.resolve("transfers.csv"), table);
    LocalJob.run(
        new Ledger(),
        Map.of("input", input.toString(), "output", directory.resolve("out").toString()));
  }
}
