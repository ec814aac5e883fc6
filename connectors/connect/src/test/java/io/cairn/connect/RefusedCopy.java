package io.cairn.connect;

import static io.cairn.connect.ConnectSinkTest.deliver;

import io.cairn.api.BadRecordPolicy;
import io.cairn.api.Sink;
import io.cairn.connect.ConnectSinkTest.Order;
import io.cairn.testing.FakeTaskContext;
import java.util.List;
import java.util.concurrent.Callable;

/**
 * Writes the ids 1, 2 and 3 by Debezium's JDBC sink, and skips what the table refuses. It runs in a
 * class loader that has that connector's own libraries.
 */
public final class RefusedCopy implements Callable<List<String>> {
  private final String database;

  public RefusedCopy(String database) {
    this.database = database;
  }

  /** Returns the failures that the delivery had to wait for. */
  @Override
  public List<String> call() throws Exception {
    Class.forName("org.postgresql.Driver"); // DriverManager knows only that of the test's loader
    Connector copies = CopiesJob.copies(database).onBadRecord(BadRecordPolicy.skip());
    Sink<Order> sink = copies.sink(Order.class, "copies", "id").get();
    try {
      sink.open(new FakeTaskContext().inOperator("orders"));
      sink.restore(List.of());
      return deliver(sink, List.of(1, 2, 3));
    } finally {
      sink.close();
    }
  }
}
