package io.cairn.api.files;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.api.OperatorState;
import io.cairn.api.Serializer;
import io.cairn.api.TaskContext;
import java.io.OutputStream;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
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
  void aNewJobWritesTheNewestAndOneThatGoesOnWhatItHasBegunWith() throws Exception {
    String here = directory.toUri().toString();
    assertEquals(List.of("x 3"), versionsAfter(Map.of()));
    // 0.2.0 has kept where it wrote, and no version.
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
    Map<String, List<String>> lists = new HashMap<>(restored);
    URI place = directory.toUri();
    try (TransactionalFileSink<String> sink =
        new TransactionalFileSink<>(place, new Versioned(3))) {
      sink.open(withLists(lists));
    }
    return lists.get(VERSIONS);
  }

  private static TaskContext withLists(Map<String, List<String>> lists) {
    TaskContext plain = TestContext.of(0, 1);
    return (TaskContext)
        Proxy.newProxyInstance(
            SinkVersionTest.class.getClassLoader(),
            new Class<?>[] {TaskContext.class},
            (proxy, method, arguments) ->
                method.getName().equals("operatorState")
                    ? list(lists, (String) arguments[0], (Serializer<?>) arguments[1])
                    : method.invoke(plain, arguments));
  }

  private static OperatorState<String> list(
      Map<String, List<String>> lists, String name, Serializer<?> unused) {
    return new OperatorState<>() {
      @Override
      public List<String> get() {
        return lists.getOrDefault(name, List.of());
      }

      @Override
      public void add(String value) {
        throw new UnsupportedOperationException();
      }

      @Override
      public void set(List<? extends String> values) {
        lists.put(name, new ArrayList<>(values));
      }
    };
  }
}
