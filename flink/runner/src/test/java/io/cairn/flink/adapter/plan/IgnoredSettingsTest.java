package io.cairn.flink.adapter.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.reflect.Field;
import java.net.URI;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.apache.flink.configuration.ConfigOption;
import org.apache.flink.configuration.Configuration;
import org.junit.jupiter.api.Test;

/** Tests what a user is told about the settings of Flink that have no effect. */
final class IgnoredSettingsTest {
  /** The keys that Flink's client or its operators read, or that Cairn translates. */
  private static final Pattern EFFECTIVE =
      Pattern.compile(
"""
(?x) (pipeline|fs|plugin|sink|parallelism|\\$internal)\\..* | client\\.timeout
| execution\\.(async-state|buffer-timeout|program-config|savepoint\\.).*
| execution\\.(attached|job-listeners|runtime-mode|shutdown-on-attached-exit|target)
| execution\\.allow-client-job-configurations
| task\\.cancellation\\.(timers\\.)?timeout | timerservice\\..*
# The rest are the suffixes of a reporter's keys.
| <parameter> | class | factory\\.class | enabled | interval | (filter|scope)\\..*
""");

  private static List<String> warnings(String key, String value) {
    Configuration given = Configuration.fromMap(Map.of(key, value));
    List<String> ignored = new FlinkSettings(given, () -> DefaultCheckpoints.ALL).ignored();
    assertEquals(List.of(key), ignored);
    return Consequences.of(ignored, given);
  }

  @Test
  void theSettingsOfAJobsProcessPointToPools() {
    Map.of(
            "env.java.opts.taskmanager",
            "-Duser.timezone=Asia/Tokyo",
            "env.java.opts.all",
            "--add-opens=java.base/java.util=ALL-UNNAMED -Xss4m",
            "containerized.taskmanager.env.REGION",
            "east",
            "kubernetes.container.image.ref",
            "shop:1",
            "taskmanager.memory.process.size",
            "8g")
        .forEach(
            (key, value) ->
                assertLinesMatch(
                    List.of(key + " has no effect: .* --pool .*pools.md.*"), warnings(key, value)));
  }

  @Test
  void theConfigurationThatFlinkShipsCausesNoWarning() {
    String shipped =
        "--add-exports=jdk.compiler/com.sun.tools.javac.api=ALL-UNNAMED"
            + " --add-opens=java.base/java.util.concurrent.locks=ALL-UNNAMED";
    assertEquals(List.of(), warnings("env.java.opts.all", shipped));
    assertLinesMatch(
        List.of(".*CAIRN_JAVA_OPTS.*"),
        warnings("env.java.opts.all", shipped + " --add-opens=java.base/java.math=ALL-UNNAMED"));
    assertEquals(List.of(), warnings("taskmanager.memory.process.size", "1728m"));
  }

  @Test
  void eachOptionThatFlinkDeclaresHasAnEffectOrIsListed() throws Exception {
    Set<String> keys = new TreeSet<>();
    URI core = Configuration.class.getProtectionDomain().getCodeSource().getLocation().toURI();
    try (ZipFile jar = new ZipFile(Path.of(core).toFile())) {
      for (ZipEntry entry : Collections.list(jar.entries())) {
        if (entry.getName().matches("org/apache/flink/configuration/\\w+Options\\.class")) {
          addKeys(Class.forName(entry.getName().replace(".class", "").replace('/', '.')), keys);
        }
      }
    }
    assertTrue(keys.size() > 500, keys::toString);
    keys.removeIf(EFFECTIVE.asMatchPredicate().or(IgnoredKeys::contains));
    assertEquals(Set.of(), keys);
  }

  private static void addKeys(Class<?> options, Set<String> keys) throws IllegalAccessException {
    for (Field field : options.getFields()) {
      if (field.get(null) instanceof ConfigOption<?> option) {
        keys.add(option.key());
        option.fallbackKeys().forEach(older -> keys.add(older.getKey()));
      }
    }
  }
}
