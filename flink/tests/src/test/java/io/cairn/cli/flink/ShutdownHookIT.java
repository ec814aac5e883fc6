package io.cairn.cli.flink;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.cli.CairnMain;
import io.cairn.flink.ClassPaths;
import io.cairn.process.FreePorts;
import io.cairn.process.launch.Finished;
import io.cairn.process.launch.Jvm;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The shutdown hook of a program's library can load classes when {@code cairn flink} ends. */
@Tag("slow")
final class ShutdownHookIT {
  private static final String DONE = "the hook has run";

  /** Leaves a hook behind, as Hadoop's client does. It submits no job, and so needs no cluster. */
  public static final class Program {
    private Program() {}

    public static void main(String[] arguments) {
      Runtime.getRuntime().addShutdownHook(new Thread(() -> LoadedLate.print()));
    }
  }

  static final class LoadedLate {
    private LoadedLate() {}

    static void print() {
      System.out.println(DONE);
    }
  }

  @Test
  void aHookLoadsItsClassesAfterTheCommand(@TempDir Path directory) throws Exception {
    Map<String, byte[]> classes = new HashMap<>();
    for (Class<?> one : List.of(Program.class, LoadedLate.class)) {
      String path = one.getName().replace('.', '/') + ".class";
      try (InputStream in = one.getResourceAsStream("/" + path)) {
        classes.put(path, in.readAllBytes());
      }
    }
    Finished command =
        Jvm.plain()
            .quick(256)
            .launch(
                CairnMain.class,
                "flink",
                "run",
                "--flink-home=" + ClassPaths.flinkHome(directory.resolve("flink")),
                "--coordinators=127.0.0.1:" + FreePorts.find(1).get(0),
                "-c",
                Program.class.getName(),
                Packing.entries(classes, directory.resolve("program.jar")).toString())
            .run(Duration.ofMinutes(2));
    assertThat(command.output()).contains("has submitted no job", DONE).doesNotContain("\tat ");
  }
}
