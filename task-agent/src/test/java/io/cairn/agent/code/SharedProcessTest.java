package io.cairn.agent.code;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.cairn.agent.app.JobJarFixture;
import io.cairn.protocol.v1.CodeWarning;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SimpleTimeZone;
import java.util.TimeZone;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the agent notices when a job's code changes the process that all jobs share. */
final class SharedProcessTest {
  @TempDir private Path directory;
  private final TimeZone zone = TimeZone.getDefault();
  private final Locale format = Locale.getDefault(Locale.Category.FORMAT);
  private final List<AutoCloseable> started = new ArrayList<>();
  private long millis;
  private final JvmDefaults defaults = new JvmDefaults(() -> millis);
  private final LeftThreads threads = new LeftThreads(() -> millis);

  /** The code of a job. The result ends what it has started. */
  public static final class Habits implements Function<String, AutoCloseable> {
    @Override
    public AutoCloseable apply(String habit) {
      if (habit.equals("defaults")) {
        TimeZone.setDefault(TimeZone.getTimeZone("Pacific/Chatham"));
        Locale.setDefault(Locale.Category.FORMAT, Locale.CANADA_FRENCH);
        return () -> {};
      }
      ExecutorService pool =
          switch (habit) {
            case "plain" -> Executors.newSingleThreadScheduledExecutor();
            case "cached" -> Executors.newCachedThreadPool();
            default -> Executors.newFixedThreadPool(1, Habits::daemon);
          };
      CompletableFuture.runAsync(() -> {}, pool).join();
      return pool::shutdownNow;
    }

    private static Thread daemon(Runnable work) {
      Thread thread = new Thread(work, "refresher");
      thread.setDaemon(true);
      return thread;
    }
  }

  @AfterEach
  void restore() throws Exception {
    TimeZone.setDefault(zone);
    Locale.setDefault(Locale.Category.FORMAT, format);
    var unused = defaults.look(Set.of());
    for (AutoCloseable one : started) {
      one.close();
    }
  }

  @SuppressWarnings("unchecked") // The class is Habits.
  private JobClassLoader run(long job, String habit) throws Exception {
    Path store = directory.resolve("store-" + job);
    Path jar = store.resolve("jars/" + JobJarFixture.publish(Habits.class, store) + ".jar");
    ClassLoader before = Thread.currentThread().getContextClassLoader();
    JobClassLoader loader =
        new JobClassLoader(job, jar.toUri().toURL(), getClass().getClassLoader());
    started.add(loader);
    Object code =
        habit.equals("shared")
            ? new Habits()
            : loader.loadClass(Habits.class.getName()).getConstructor().newInstance();
    Thread.currentThread().setContextClassLoader(loader);
    try {
      started.add(((Function<String, AutoCloseable>) code).apply(habit));
    } finally {
      Thread.currentThread().setContextClassLoader(before);
    }
    return loader;
  }

  private List<Long> blamedBeside(Long... hosted) {
    return defaults.look(Set.of(hosted)).stream().map(CodeWarning::getJobId).toList();
  }

  @Test
  void changedDefaultsAreReportedOnlyWhileTheyConcernAnotherJob() throws Exception {
    assertEquals(List.of(), blamedBeside(1L, 2L));
    run(2, "defaults");
    String why = defaults.look(Set.of(1L, 2L)).get(0).getWhy();
    assertTrue(why.matches("the JVM's time zone is Pacific/Chatham .* locale is .*fr-CA .*"), why);
    assertEquals(List.of(2L), blamedBeside(1L), "the change outlasts its job");
    assertEquals(List.of(), blamedBeside(2L));
    run(3, "defaults");
    assertEquals(List.of(), blamedBeside(2L, 3L), "both jobs want these values");
  }

  @Test
  void aChangeThatNoCallReportsBlamesNoParticularJob() {
    TimeZone.setDefault(TimeZone.getTimeZone("Pacific/Chatham"));
    assertEquals(List.of(0L), blamedBeside(1L, 2L));
    TimeZone.setDefault(new SimpleTimeZone(60_000, "other"));
    assertEquals(List.of(), blamedBeside(1L));
    assertEquals(List.of(1L), blamedBeside(1L, 2L));
  }

  private String leftAfterTheGrace(long job) {
    assumeTrue(
        Thread.class.getModule().isOpen("java.util.concurrent", getClass().getModule()),
        "skipped: this needs the JVM options in pom.xml");
    var unused = threads.look();
    millis += LeftThreads.GRACE_MILLIS;
    return threads.look().stream()
        .filter(one -> one.getJobId() == job)
        .map(CodeWarning::getWhy)
        .collect(Collectors.joining());
  }

  @ParameterizedTest
  @CsvSource({"101, plain, pool-", "102, daemon, refresher"})
  void anIdleThreadOfAJobIsNamedOnceItsLoaderIsClosed(long job, String habit, String name)
      throws Exception {
    JobClassLoader loader = run(job, habit);
    assertEquals("", leftAfterTheGrace(job));
    loader.close();
    String why = leftAfterTheGrace(job);
    assertTrue(why.startsWith("'" + name), why);
  }

  @ParameterizedTest
  @CsvSource({"103, cached", "104, shared"})
  void threadsThatExpireOrServeAllJobsAreNotNamed(long job, String habit) throws Exception {
    run(job, habit).close();
    assertEquals("", leftAfterTheGrace(job));
  }
}
