package io.cairn.changes;

import io.cairn.api.KeyBy;
import io.cairn.api.KeyedOutput;
import io.cairn.api.Serializers;
import io.cairn.api.Sink;
import io.cairn.api.TaskContext;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A store that is written at once and has no fencing, as Flink's upsert sinks are. It logs each
 * write as the record's number, the job and the attempt. A call can hang, and then takes effect
 * when it returns, even if its attempt is over by then.
 */
final class UpsertStore {
  private final List<Runnable> hungCalls = new ArrayList<>();
  private boolean hanging;

  /** Makes all further calls hang, or lets the hung ones return. */
  void setHanging(boolean now) {
    hanging = now;
    if (!now) {
      hungCalls.forEach(Runnable::run);
      hungCalls.clear();
    }
  }

  /** Lets further calls succeed, while the hung ones go on hanging. */
  void answerNewCalls() {
    hanging = false;
  }

  /** Returns the number of calls that have not returned. */
  int hungCalls() {
    return hungCalls.size();
  }

  /** Returns the code of a sink whose records have this many keys. */
  Supplier<Sink<String>> sinks(int keys, Collection<String> log) {
    final class Sinks implements Supplier<Sink<String>>, KeyedOutput<String> {
      @Override
      public Sink<String> get() {
        return new Writer(log);
      }

      @Override
      public Optional<KeyBy<String, ?>> outputKey() {
        return Optional.of(
            new KeyBy<String, Long>(line -> numberOf(line) % keys, Serializers.longs()));
      }
    }

    return new Sinks();
  }

  private static long numberOf(String line) {
    return Long.parseLong(line.split(" ", -1)[0]);
  }

  private final class Writer implements Sink<String> {
    private final Collection<String> log;
    private String attempt = "";

    Writer(Collection<String> log) {
      this.log = log;
    }

    @Override
    public void open(TaskContext context) {
      attempt = context.jobId() + " " + context.attempt();
    }

    @Override
    public void write(String line) {
      Runnable call = () -> log.add(numberOf(line) + " " + attempt);
      if (hanging) {
        hungCalls.add(call);
      } else {
        call.run();
      }
    }

    @Override
    public boolean writesAtOnce() {
      return true;
    }

    @Override
    public void restore(List<byte[]> prepared) {}

    @Override
    public Optional<byte[]> prepare(long checkpointId) {
      return Optional.empty();
    }

    @Override
    public void commit(byte[] transaction) {}
  }
}
