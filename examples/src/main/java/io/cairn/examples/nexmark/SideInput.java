package io.cairn.examples.nexmark;

import io.cairn.api.Operator;
import io.cairn.api.Output;
import io.cairn.api.TaskContext;
import io.cairn.examples.nexmark.Queries.Valued;
import io.cairn.formats.Csv;
import io.cairn.formats.Records;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/**
 * Joins each bid with a table that is read once. The key is the last four digits of the auction's
 * id.
 */
final class SideInput implements Operator<Bid, Valued> {
  private static final long KEYS = 10_000;

  private final Path table;
  private final Map<Long, String> values = new HashMap<>();

  /** A row of the table. */
  record Row(long key, String value) {}

  SideInput(Path table) {
    this.table = table;
  }

  @Override
  public void open(TaskContext context) throws IOException {
    Records.forEach(table, Csv.of(Row.class), row -> values.put(row.key(), row.value()));
  }

  @Override
  public void process(Bid bid, Output<Valued> out) throws Exception {
    String value = values.get(bid.auction() % KEYS);
    if (value != null) {
      out.emit(new Valued(bid.auction(), bid.bidder(), bid.price(), bid.at(), value));
    }
  }
}
