package io.cairn.process.launch;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class JvmTest {

  /** Starts a child with the options for a quick start, as {@code cairn dev} does. */
  static final class Parent {
    private Parent() {}

    public static void main(String[] args) throws Exception {
      System.out.println(
          args.length > 0
              ? args[0]
              : Jvm.plain()
                  .quick(32)
                  .launch(Parent.class, "started")
                  .run(Duration.ofMinutes(1))
                  .requireSuccess());
    }
  }

  @Test
  void aChildStartsWithTheCollectorThatItsEnvironmentChooses() throws Exception {
    String output =
        Launch.of(
                Jvm.tool("java"),
                "-cp",
                System.getProperty("java.class.path"),
                Parent.class.getName())
            .without("JDK_JAVA_OPTIONS")
            .with(Map.of("JAVA_TOOL_OPTIONS", "-XX:+UseParallelGC"))
            .run(Duration.ofMinutes(1))
            .requireSuccess();

    assertTrue(output.contains("started"), output);
  }
}
