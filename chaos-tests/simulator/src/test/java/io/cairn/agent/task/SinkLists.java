package io.cairn.agent.task;

import java.io.IOException;
import java.util.List;

/** What the snapshots of sinks name. In the product's package, because that is not public. */
public final class SinkLists {
  private SinkLists() {}

  /** What a sink's snapshot holds that has prepared one transaction. */
  public static byte[] prepared(int instance, long checkpoint, byte[] transaction)
      throws IOException {
    PreparedTransactions prepared = new PreparedTransactions();
    prepared.add(checkpoint, transaction);
    return prepared.encode(instance);
  }

  /** The transactions that a sink's snapshot names, oldest first. */
  public static List<byte[]> transactions(byte[] blob) throws IOException {
    return PreparedTransactions.decode(blob.length == 0 ? List.of() : List.of(blob), any -> true)
        .all();
  }
}
