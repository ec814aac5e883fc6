package io.cairn.testing.changes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.AsyncCalls;
import io.cairn.api.KeyedOperator;
import io.cairn.api.ListState;
import io.cairn.api.MapState;
import io.cairn.api.Operator;
import io.cairn.api.Stream;
import io.cairn.api.Ttl;
import io.cairn.api.ValueState;
import io.cairn.api.Watermarks;
import io.cairn.api.WindowedStream;
import io.cairn.api.Windows;
import io.cairn.storage.state.value.IncompatibleStateException;
import io.cairn.testing.StreamRun;
import io.cairn.testing.changes.Subject.Event;
import io.cairn.testing.changes.Subject.Version;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * Changes each parameter of each built-in operator at a random checkpoint. Further changes,
 * restarts and rescales follow. The output must be that of a plain model, or the change must be
 * refused with both values. {@code -Dcairn.seed=N} repeats one seed.
 */
@Tag("slow")
class ParameterChangeTest {
  private static final List<Supplier<Subject>> SUBJECTS =
      List.of(
          WindowSubjects.Aggregation::new,
          WindowSubjects.Join::new,
          JoinSubjects.Interval::new,
          JoinSubjects.Temporal::new,
          StateSubjects.Expiring::new,
          StateSubjects.Deduplicating::new,
          StateSubjects.Calling::new,
          StateSubjects.Listing::new);

  /** These take only the job's own functions and serializers, or merely wrap its operators. */
  private static final Set<String> WITHOUT_PARAMETERS =
      Set.of("LastingJoin", "StatefulMap", "TwoInputs");

  private static final int EVENTS = 50;
  private static final long MINUTE = 60_000;

  /** Two days before summer time begins in Berlin, and five before the month ends. */
  private static final long BEGIN = Instant.parse("2026-03-27T00:00:00Z").toEpochMilli();

  @TestFactory
  List<DynamicTest> aChangeGivesTheOutputOfTheModelOrIsRefused() {
    long first = Long.getLong("cairn.seed", Long.getLong("cairn.firstSeed", 1));
    long seeds = Long.getLong("cairn.seeds", Boolean.getBoolean("cairn.full") ? 30 : 1);
    List<DynamicTest> tests = new ArrayList<>();
    for (Supplier<Subject> subject : SUBJECTS) {
      for (String parameter : new TreeSet<>(subject.get().parameters().keySet())) {
        String name = subject.get().getClass().getSimpleName() + ", " + parameter;
        tests.add(
            DynamicTest.dynamicTest(
                name,
                () -> {
                  for (long seed = first; seed < first + seeds; seed++) {
                    new Walk(subject.get(), name, seed).run(parameter);
                  }
                }));
      }
    }
    return tests;
  }

  private static final class Walk {
    private final Subject model;
    private final Random random;
    private final List<String> story = new ArrayList<>();
    private final long lag;
    private long time;

    Walk(Subject model, String name, long seed) {
      this.model = model;
      this.random = new Random(new Random(seed).nextLong() + name.hashCode());
      this.lag = random.nextInt(3) * 5L * Subject.HOUR;
      this.time = random.nextInt(4) == 0 ? 0 : BEGIN;
      story.add(name + ", seed " + seed);
    }

    void run(String parameter) throws Exception {
      Map<String, Object> values = new TreeMap<>();
      new TreeMap<>(model.parameters()).forEach((name, all) -> values.put(name, any(all)));
      values.putAll(model.needs(parameter));
      model.version = new Version(values);
      story.add(model.version.toString());
      int changeAt = random.nextInt(EVENTS / 2);
      try (var run = StreamRun.of(Event.class, pipeline(model.version))) {
        for (int id = 0; id < EVENTS; id++) {
          time += random.nextInt(150) * MINUTE;
          run.clockReaches(Instant.ofEpochMilli(time));
          advance(model.watermark, time);
          if (id == changeAt) {
            change(run, parameter);
          } else if (id > changeAt && random.nextInt(8) == 0) {
            disturb(run, parameter);
          }
          process(run, id);
          if (model.isPunctual()) {
            compare(run);
          }
        }
        model.finishing();
        run.rescale(1);
        run.endOfInput();
        advance(Long.MAX_VALUE / 2, Long.MAX_VALUE / 2);
        compare(run);
      } catch (Exception | AssertionError e) {
        throw new AssertionError(String.join("\n", story) + "\n" + e, e);
      }
    }

    private <T> T any(List<T> all) {
      return all.get(random.nextInt(all.size()));
    }

    private Function<Stream<Event>, Stream<String>> pipeline(Version version) {
      var watermarks = Watermarks.boundedOutOfOrderness(Duration.ofMillis(lag));
      return events ->
          model.define(
              version.isEventTime()
                  ? events.withWatermarksMillis(Event::at, watermarks.allowFutureTimestamps())
                  : events,
              version);
    }

    private void process(StreamRun<Event, String> run, int id) throws Exception {
      long delay = random.nextInt(3) == 0 ? random.nextInt(12 * 60) * MINUTE : 0;
      Event event = new Event(id, random.nextInt(Subject.KEYS), time - delay, random.nextInt(8));
      run.process(event);
      model.process(event);
      advance(Math.max(model.watermark, event.at() - lag), time);
    }

    private void advance(long watermark, long clock) {
      long before = model.now();
      model.watermark = watermark;
      model.clock = clock;
      model.advanced(before);
    }

    private void disturb(StreamRun<Event, String> run, String parameter) throws Exception {
      switch (random.nextInt(5)) {
        case 0 -> {
          story.add("restart at " + time / MINUTE);
          run.checkpoint();
          run.fail();
        }
        case 1 -> {
          story.add("rescale at " + time / MINUTE);
          run.rescale(2 + random.nextInt(2));
        }
        case 2 -> change(run, parameter);
        default -> change(run, any(List.copyOf(new TreeSet<>(model.parameters().keySet()))));
      }
    }

    private void change(StreamRun<Event, String> run, String parameter) throws Exception {
      List<Object> others = new ArrayList<>(model.parameters().get(parameter));
      others.removeIf(model.version.get(parameter)::equals);
      Map<String, Object> values = new TreeMap<>(model.version.values());
      values.put(parameter, any(others));
      Version next = new Version(values);
      story.add("%s to %s at %d".formatted(parameter, next.get(parameter), model.now() / MINUTE));
      Optional<List<String>> refusal = model.refusal(next);
      if (refusal.isEmpty()) {
        run.upgrade(pipeline(next));
        model.changing(next);
        model.version = next;
        model.advanced(model.now());
        return;
      }
      Throwable thrown = assertThrows(Exception.class, () -> run.upgrade(pipeline(next)));
      while (!(thrown instanceof IncompatibleStateException) && thrown.getCause() != null) {
        thrown = thrown.getCause();
      }
      String message = thrown.toString();
      assertTrue(refusal.get().stream().allMatch(message::contains), message);
      assertTrue(message.contains("--drop-state op"), message);
      run.fail(); // The old version goes on.
    }

    private void compare(StreamRun<Event, String> run) {
      List<String> missing = new ArrayList<>(model.expected);
      List<String> extra = new ArrayList<>(run.emitted());
      extra.removeIf(missing::remove);
      assertEquals(missing, extra, "at " + time / MINUTE);
    }
  }

  @Test
  void everyBuiltInOperatorAndStateHasASubject() throws Exception {
    Set<String> listed = new TreeSet<>(WITHOUT_PARAMETERS);
    SUBJECTS.forEach(subject -> listed.addAll(subject.get().classes()));
    List<Class<?>> stateful =
        List.of(
            KeyedOperator.class, Operator.class, ValueState.class, MapState.class, ListState.class);
    Set<String> found = new TreeSet<>();
    for (String name : classesOfTheApi()) {
      Class<?> type = Class.forName(name, false, Windows.class.getClassLoader());
      if (!type.isInterface() && stateful.stream().anyMatch(kind -> kind.isAssignableFrom(type))) {
        found.add(type.getNestHost().getSimpleName());
      }
    }
    assertEquals(listed, found, "give each stateful operator a Subject with its parameters");
  }

  private static List<String> classesOfTheApi() throws Exception {
    Path code = Path.of(Windows.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    try (FileSystem jar = Files.isDirectory(code) ? null : FileSystems.newFileSystem(code)) {
      Path root = jar == null ? code : jar.getPath("/");
      try (var files = Files.walk(root.resolve("io/cairn/api"))) {
        return files
            .map(file -> root.relativize(file).toString())
            .filter(file -> file.endsWith(".class") && !file.endsWith("-info.class"))
            .map(file -> file.replace(".class", "").replace('/', '.'))
            .toList();
      }
    }
  }

  @Test
  void everySettingOfAnOperatorIsAParameterOfItsSubject() {
    Set<String> settings = new TreeSet<>();
    for (Class<?> type :
        List.of(Windows.class, WindowedStream.class, Ttl.class, AsyncCalls.class)) {
      for (Method method : type.getDeclaredMethods()) {
        if (Modifier.isPublic(method.getModifiers())
            && method.getReturnType() == type
            && !method.isAnnotationPresent(Deprecated.class)) {
          settings.add(method.getName());
        }
      }
    }
    settings.removeAll(Set.of("lateTo", "one", "several", "orElse")); // They store nothing.
    assertEquals(
        "[allowedLateness, atMost, calendarDays, calendarMonths, calendarWeeks, early, inOrder, of,"
            + " processingTime, session, sliding, tumbling, within]",
        settings.toString(),
        "add a new setting to the parameters of its Subject, and then to this list");
  }
}
