package io.cairn.cli.classes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.process.launch.Finished;
import io.cairn.process.launch.Launch;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LambdaLinesTest {
  static final class Sample {
    public static void main(String[] arguments) {
      Supplier<List<String>> list = ArrayList::new;
      Function<List<String>, Integer> size = List::size;
      Supplier<Integer> captured = () -> size.apply(list.get()) + arguments.length;
      System.out.println(captured.get() + new Sample().ofInstance());
    }

    private int ofInstance() {
      return Optional.<Integer>empty().orElseGet(() -> hashCode() / 2);
    }
  }

  @Test
  void theLinesAreThoseThatTheJvmWrites(@TempDir Path directory) throws Exception {
    Path list = directory.resolve("classes.list");
    Finished run =
        Launch.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:DumpLoadedClassList=" + list,
                "-cp",
                Path.of(Sample.class.getProtectionDomain().getCodeSource().getLocation().toURI())
                    .toString(),
                Sample.class.getName())
            .run(Duration.ofMinutes(1));
    String name = Sample.class.getName().replace('.', '/');
    Set<String> written =
        Files.readAllLines(list).stream()
            .filter(line -> line.startsWith("@lambda-proxy " + name))
            .collect(Collectors.toSet());
    assertEquals(4, written.size(), run::toString);
    try (InputStream file = Sample.class.getResourceAsStream("/" + name + ".class")) {
      assertEquals(written, LambdaLines.of(file.readAllBytes()));
    }
  }
}
