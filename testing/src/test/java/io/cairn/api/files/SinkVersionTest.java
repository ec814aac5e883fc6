package io.cairn.api.files;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.api.Serializers;
import io.cairn.testing.FakeTaskContext;
import io.cairn.testing.FakeTaskState;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Of which version the files of a sink are, when a job goes on. */
class SinkVersionTest {
  private static final String DIRECTORIES = "file-sink-directories";
  private static final String VERSIONS = "file-sink-versions";

  @TempDir Path directory;

  private record Versioned(int version) implements WriteFormat<String> {
    @Override
    public String extension() {
      return "x";
    }

    @Override
    public WriteFormat<String> ofVersion(int older) {
      return new Versioned(older);
    }

    @Override
    public RecordWriter<String> begin(OutputStream bytes) {
      throw new UnsupportedOperationException();
    }
  }

  @Test
  void aNewJobWritesTheNewestVersionAndARestoredJobKeepsItsVersion() throws Exception {
    String here = directory.toUri().toString();
    assertEquals(List.of("x 3"), versionsAfter(Map.of()));
    // Release 0.2.0 stored the directory, but no version.
    assertEquals(List.of("x 1"), versionsAfter(Map.of(DIRECTORIES, List.of(here))));
    assertEquals(
        List.of("x 2"),
        versionsAfter(Map.of(DIRECTORIES, List.of(here), VERSIONS, List.of("x 2", "x 3"))));
    assertEquals(
        List.of("x 3"),
        versionsAfter(Map.of(DIRECTORIES, List.of(here), VERSIONS, List.of("y 1"))));
    assertEquals(List.of("x 3"), versionsAfter(Map.of(DIRECTORIES, List.of("file:///elsewhere"))));
  }

  private List<String> versionsAfter(Map<String, List<String>> restored) throws Exception {
    FakeTaskState state = FakeTaskState.NONE;
    for (Map.Entry<String, List<String>> list : restored.entrySet()) {
      state = state.with(list.getKey(), Serializers.string(), list.getValue());
    }
    FakeTaskContext context = new FakeTaskContext().restoring(state);
    URI place = directory.toUri();
    try (TransactionalFileSink<String> sink =
        new TransactionalFileSink<>(place, new Versioned(3))) {
      sink.open(context);
    }
    return context.checkpoint().list(VERSIONS, Serializers.string());
  }
}
