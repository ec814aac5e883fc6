package io.cairn.chaos;

import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobBuilder;
import io.cairn.api.Output;
import io.cairn.api.Poll;
import io.cairn.api.Serializers;
import io.cairn.api.Source;
import io.cairn.api.TaskContext;
import io.cairn.api.files.TransactionalFileSink;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * A job that fills its agent's heap as soon as the file exists that the variable {@code LEAK_WHEN}
 * names. The JVM's properties refer to the objects, so only the end of the process frees them.
 */
public final class HeapHoard implements Job {
  @Override
  public void define(JobBuilder job, JobArguments arguments) {
    URI output = arguments.location("output");
    job.source("leak", 1, Leak::new, Serializers.longs())
        .sink("files", 1, () -> new TransactionalFileSink<>(output, Object::toString));
  }

  static final class Leak implements Source<Long> {
    @Override
    public void open(TaskContext context) {}

    @Override
    public Poll poll(Output<Long> out) {
      if (Files.exists(Path.of(System.getenv("LEAK_WHEN")))) {
        for (int i = 0; i < 10_000; i++) {
          System.getProperties()
              .compute("hoard", (key, earlier) -> new Object[] {earlier, new byte[100]});
        }
      }
      return Poll.idle(Duration.ofMillis(20));
    }

    @Override
    public byte[] snapshot() {
      return new byte[0];
    }
  }
}
