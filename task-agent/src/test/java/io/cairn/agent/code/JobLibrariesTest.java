package io.cairn.agent.code;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.agent.app.JobJarFixture;
import io.cairn.agent.app.libraries.Shop;
import io.cairn.agent.app.libraries.ShopDriver;
import java.lang.ref.WeakReference;
import java.nio.file.Path;
import java.security.Security;
import java.util.Map;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JobLibrariesTest {
  private static final String SERVICES = "META-INF/services/java.sql.Driver";

  @TempDir private Path directory;

  @Test
  @Tag("slow")
  void whatAJarBringsIsFoundByEachJobAndGoneWithIt() throws Exception {
    Map<String, String> named = Map.of(SERVICES, ShopDriver.class.getName());
    for (int job = 0; job < 3; job++) {
      WeakReference<ClassLoader> classes = new WeakReference<>(run(named));
      assertNull(Security.getProvider("ShopSafe"));
      assertTrue(
          Stream.of(Logger.getLogger("").getHandlers())
              .noneMatch(handler -> handler.getClass().getName().startsWith("io.cairn")));
      long deadline = System.nanoTime() + 30_000_000_000L;
      while (classes.get() != null) {
        assertTrue(System.nanoTime() < deadline, "something still refers to the job's classes");
        System.gc();
      }
    }
  }

  @Test
  void aDriverThatCannotBeLoadedDoesNotKeepTheOthers() throws Exception {
    run(Map.of(SERVICES, "shop.Missing\njava.lang.String\n" + ShopDriver.class.getName()));
  }

  @Test
  void ofTwoJobsWithTheSameProviderTheSecondKeepsIt() throws Exception {
    Map<String, String> named = Map.of(SERVICES, ShopDriver.class.getName());
    JobClassLoader first = begin(named);
    try (JobClassLoader second = begin(named)) {
      assertEquals(first, Security.getProvider("ShopSafe").getClass().getClassLoader());
      first.close();
      assertEquals(second, Security.getProvider("ShopSafe").getClass().getClassLoader());
    }
    assertNull(Security.getProvider("ShopSafe"));
  }

  /** Closed when it comes back. */
  private ClassLoader run(Map<String, String> files) throws Exception {
    JobClassLoader loader = begin(files);
    loader.close();
    return loader;
  }

  private JobClassLoader begin(Map<String, String> files) throws Exception {
    String jar = JobJarFixture.publish(Shop.class, directory, files);
    Path file = directory.resolve("jars").resolve(jar + ".jar");
    JobClassLoader loader =
        new JobClassLoader(7, file.toUri().toURL(), getClass().getClassLoader());
    JobLibraries.loadDrivers(loader);
    ((Runnable) loader.loadClass(Shop.class.getName()).getConstructor().newInstance()).run();
    return loader;
  }
}
