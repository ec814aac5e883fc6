package io.cairn.changes;

import io.cairn.api.JobArguments;
import io.cairn.api.Serializers;
import io.cairn.api.Sink;
import io.cairn.api.Stream;
import io.cairn.api.files.TransactionalFileSink;
import io.cairn.api.outbox.Outbox;
import io.cairn.api.outbox.OutboxStore;
import java.io.DataInput;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * The counted job with real files, with outboxes for stores in memory, and with calls in virtual
 * time.
 */
final class SimulatedJob extends CountedJob {
  private final Path output;
  private final Map<String, Queue<String>> rows = new ConcurrentHashMap<>();
  private final Map<String, Long> marks = new ConcurrentHashMap<>();
  private final List<Runnable> openCalls = new ArrayList<>();
  private final Map<Thread, CountDownLatch> retries = new ConcurrentHashMap<>();
  private final UpsertStore upserts = new UpsertStore();
  private final Thread tasks = Thread.currentThread();
  private volatile Conditions conditions = Conditions.healthy(0);

  SimulatedJob(Path output) {
    this.output = output;
  }

  /** Sets the conditions. At the end of an outage, it waits until the sinks have caught up. */
  void set(Conditions now) {
    conditions = now;
    upserts.setHanging(now.unreachable().equals(Version.OUT));
    if (now.unreachable().isEmpty()) {
      retries.forEach(
          (thread, retry) -> {
            retry.countDown();
            while (thread.isAlive() && thread.getState() != Thread.State.TIMED_WAITING) {
              LockSupport.parkNanos(100_000);
            }
          });
    }
  }

  /** Takes the place of the pause after which a sink's thread tries its store again. */
  void awaitStore() throws InterruptedException {
    CountDownLatch retry = new CountDownLatch(1);
    retries.put(Thread.currentThread(), retry);
    try {
      if (!conditions.unreachable().isEmpty()) {
        retry.await();
      }
    } finally {
      retries.remove(Thread.currentThread());
    }
  }

  @Override
  protected Conditions conditions(JobArguments arguments) {
    return conditions;
  }

  @Override
  protected <T> CompletableFuture<T> call(T record) {
    CompletableFuture<T> answer = new CompletableFuture<>();
    // The calls that a check starts on its own threads must not change the order of the others.
    if (tasks.equals(Thread.currentThread())) {
      openCalls.add(() -> answer.complete(record));
    }
    return answer;
  }

  /** Answers the open calls that are chosen. */
  void answerCalls(BooleanSupplier isChosen) {
    List<Runnable> chosen = openCalls.stream().filter(call -> isChosen.getAsBoolean()).toList();
    openCalls.removeAll(chosen);
    chosen.forEach(Runnable::run);
  }

  @Override
  protected void addSink(Stream<String> lines, Version.Node node, JobArguments arguments) {
    if (node.kind() == Version.Kind.UPSERT) {
      lines.sink(node.id(), node.parallelism(), upserts.sinks(node.keys(), rowsOf(node.id())));
    } else {
      lines.rebalance().sink(node.id(), node.parallelism(), () -> sink(node));
    }
  }

  UpsertStore upserts() {
    return upserts;
  }

  private Sink<String> sink(Version.Node node) {
    return switch (node.kind()) {
      case STRICT -> new StrictSink(rowsOf(node.id()));
      case FILES ->
          new TransactionalFileSink<String>(output.resolve(node.id()).toUri(), line -> line);
      default ->
          new Outbox<String, String>(
              line -> line,
              Serializers.of(
                  node.kind().name().toLowerCase(Locale.ROOT),
                  (line, out) -> out.writeUTF(line),
                  DataInput::readUTF),
              new Store(node.id()));
    };
  }

  /** Takes the committed files away, as a reader may do. */
  List<String> committed(String sink) throws IOException {
    File[] files =
        output.resolve(sink).resolve(TransactionalFileSink.COMMITTED).toFile().listFiles();
    for (File file : files == null ? new File[0] : files) {
      rowsOf(sink).addAll(Files.readAllLines(file.toPath()));
      Files.delete(file.toPath());
    }
    return List.copyOf(rowsOf(sink));
  }

  private Queue<String> rowsOf(String sink) {
    return rows.computeIfAbsent(sink, first -> new ConcurrentLinkedQueue<>());
  }

  private final class Store implements OutboxStore<String> {
    private final String sink;

    Store(String sink) {
      this.sink = sink;
    }

    @Override
    public OptionalLong takeOver(String outbox) throws IOException {
      connect();
      return marks.containsKey(outbox) ? OptionalLong.of(marks.get(outbox)) : OptionalLong.empty();
    }

    @Override
    public void write(String outbox, long batch, Iterable<String> lines) throws IOException {
      connect();
      lines.forEach(rowsOf(sink)::add);
      marks.put(outbox, batch);
    }

    private void connect() throws IOException {
      if (conditions.unreachable().equals(sink)) {
        throw new IOException("the store of " + sink + " cannot be reached");
      }
    }

    @Override
    public void close() {}
  }
}
