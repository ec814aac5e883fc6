package io.cairn.agent.runtime;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.TaskContext;
import io.cairn.api.TaskMetrics;
import io.cairn.api.files.BrokenLineException;
import io.cairn.api.files.FileSource;
import io.cairn.storage.blob.BlobStores;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every viewer of a cluster sees why a task has failed. */
class BadRecordFailureTest {

  @Test
  void theReasonGivesThePositionOfALineAndNotItsValues(@TempDir Path directory) throws Exception {
    URI file = Files.writeString(directory.resolve("pins"), "1\nsecret\n").toUri();
    try (FileSource<Integer> source = FileSource.lines(file, Integer::parseInt).build()) {
      source.open(onlyInstance());
      BrokenLineException broken =
          assertThrows(BrokenLineException.class, () -> source.poll(number -> {}));
      TaskFailure failure = TaskFailure.of(0, broken, false);
      assertTrue(failure.reason().contains("pins:2: bad record"), failure.reason());
      assertTrue(failure.reason().endsWith("cairn job bad-records 7 in skip"), failure.reason());
      assertFalse(failure.reason().contains("secret"), failure.reason());
      assertTrue(failure.reasonWithValues().contains("secret"), failure.reasonWithValues());
    }
  }

  private static TaskContext onlyInstance() {
    return (TaskContext)
        Proxy.newProxyInstance(
            TaskContext.class.getClassLoader(),
            new Class<?>[] {TaskContext.class},
            (proxy, method, arguments) ->
                switch (method.getName()) {
                  case "jobId" -> 7L;
                  case "operatorId" -> "in";
                  case "instance" -> 0;
                  case "parallelism", "formatLevel" -> 1;
                  case "hasDeadLetterSink" -> false;
                  case "metrics" -> TaskMetrics.unseen();
                  case "openBlobStore" -> BlobStores.open((URI) arguments[0], Map.of());
                  default -> Optional.empty();
                });
  }
}
