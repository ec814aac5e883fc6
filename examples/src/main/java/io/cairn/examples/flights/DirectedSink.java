package io.cairn.examples.flights;

import io.cairn.api.DeliveryProgress;
import io.cairn.api.SpoolingSink;
import io.cairn.api.TaskContext;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A sink that can keep a checkpoint in progress for the demo; see {@link DemoSignals}. A sink is
 * last in the graph, so all other tasks can take their snapshots while one of its tasks waits.
 */
record DirectedSink<T>(SpoolingSink<T> sink, DemoSignals signals) implements SpoolingSink<T> {
  @Override
  public Optional<byte[]> prepare(long checkpointId) throws Exception {
    signals.waitIfHeld(checkpointId);
    return sink.prepare(checkpointId);
  }

  @Override
  public void spoolTo(Path directory, Consumer<byte[]> whole) {
    sink.spoolTo(directory, whole);
  }

  @Override
  public void open(TaskContext context) throws Exception {
    sink.open(context);
  }

  @Override
  public void keepLaterTransactions() {
    sink.keepLaterTransactions();
  }

  @Override
  public void restore(List<byte[]> prepared) throws Exception {
    sink.restore(prepared);
  }

  @Override
  public void write(T record) throws Exception {
    sink.write(record);
  }

  @Override
  public void persist(byte[] transaction) throws Exception {
    sink.persist(transaction);
  }

  @Override
  public void commit(byte[] transaction) throws Exception {
    sink.commit(transaction);
  }

  @Override
  public Optional<DeliveryProgress> deliveryProgress() {
    return sink.deliveryProgress();
  }

  @Override
  public void close() throws Exception {
    sink.close();
  }
}
