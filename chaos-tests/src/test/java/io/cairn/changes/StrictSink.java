package io.cairn.changes;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.cairn.api.Sink;
import io.cairn.api.TaskContext;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * A sink that logs its commits, and says which of them a restore has had to make. Paimon's sink
 * fails on purpose in that case, so a planned change must never cause it.
 */
final class StrictSink implements Sink<String> {
  static final String RECOVERED = "recovered";

  private final Collection<String> log;
  private String task = "";

  StrictSink(Collection<String> log) {
    this.log = log;
  }

  @Override
  public void open(TaskContext context) {
    task = context.jobId() + "/" + context.instance() + "/";
  }

  @Override
  public void restore(List<byte[]> prepared) {
    for (byte[] transaction : prepared) {
      if (!log.contains(new String(transaction, UTF_8))) {
        commit(transaction);
        log.add(RECOVERED);
      }
    }
  }

  @Override
  public void write(String line) {}

  @Override
  public Optional<byte[]> prepare(long checkpointId) {
    return Optional.of((task + checkpointId).getBytes(UTF_8));
  }

  @Override
  public void commit(byte[] transaction) {
    log.add(new String(transaction, UTF_8));
  }
}
