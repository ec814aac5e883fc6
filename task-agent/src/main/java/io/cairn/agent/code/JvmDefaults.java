package io.cairn.agent.code;

import io.cairn.process.logging.JobCodeLoader;
import io.cairn.protocol.v1.CodeWarning;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TimeZone;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Notices that a job runs with a default time zone or locale that another job has set. The change
 * is neither refused nor undone, because the job that makes it may depend on it, and it is harmless
 * on an agent of that job's own.
 *
 * <p>The values are polled, so a change by reflection is found too. Only the calls that {@link
 * ExitGuard} adds tell whose change it was. Only one thread may use an instance.
 */
public final class JvmDefaults {
  /** A cluster has no more jobs than this at a time. */
  private static final int MOST_SETTERS = 1_000;

  private static final StackWalker STACK =
      StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);
  private static final Default TIME_ZONE =
      new Default("time zone", () -> TimeZone.getDefault().getID());
  private static final Default LOCALE = new Default("locale", JvmDefaults::locales);

  /** One default of the process, and the jobs that have asked for its present value. */
  private static final class Default {
    private final String name;
    private final Supplier<String> read;
    private final TreeSet<Long> setters = new TreeSet<>();
    private String value = "";

    Default(String name, Supplier<String> read) {
      this.name = name;
      this.read = read;
    }

    synchronized void setBy(Class<?> caller) {
      boolean unused = hasChanged();
      if (caller.getClassLoader() instanceof JobCodeLoader job && job.jobId() > 0) {
        setters.add(job.jobId());
        if (setters.size() > MOST_SETTERS) {
          setters.pollFirst();
        }
      }
    }

    /** A change that no call has reported is that of the agent's only job, if it has just one. */
    synchronized List<Long> setters(Set<Long> hosted) {
      if (hasChanged() && hosted.size() == 1) {
        setters.addAll(hosted);
      }
      return List.copyOf(setters);
    }

    private boolean hasChanged() {
      String before = value;
      value = read.get();
      if (value.equals(before)) {
        return false;
      }
      setters.clear();
      return true;
    }
  }

  private final LongSupplier millis;
  private final TimeZone firstZone = TimeZone.getDefault();
  private final String firstLocales = locales();
  private final Map<Default, Long> sinceMillis = new HashMap<>();

  /** Takes the present defaults for the right ones. The clock must be monotonic. */
  public JvmDefaults(LongSupplier millis) {
    this.millis = millis;
  }

  /** Is called by a job's rewritten code. */
  public static void timeZoneWasSet() {
    TIME_ZONE.setBy(STACK.getCallerClass());
  }

  /** Is called by a job's rewritten code. */
  public static void localeWasSet() {
    LOCALE.setBy(STACK.getCallerClass());
  }

  private static String locales() {
    return Stream.of(
            Locale.getDefault(),
            Locale.getDefault(Locale.Category.FORMAT),
            Locale.getDefault(Locale.Category.DISPLAY))
        .map(Locale::toLanguageTag)
        .distinct()
        .collect(Collectors.joining("/"));
  }

  /** Returns a warning about each job whose change concerns another of the hosted jobs. */
  public List<CodeWarning> look(Set<Long> hosted) {
    Map<Long, CodeWarning.Builder> byJob = new TreeMap<>();
    // Many jobs set UTC on a machine that calls the same zone Etc/UTC.
    look(
        TIME_ZONE, firstZone.getID(), TimeZone.getDefault().hasSameRules(firstZone), hosted, byJob);
    look(LOCALE, firstLocales, locales().equals(firstLocales), hosted, byJob);
    return byJob.values().stream()
        .map(warning -> warning.addAllPublicRanges(List.of(0, warning.getWhy().length())).build())
        .toList();
  }

  private void look(
      Default one,
      String first,
      boolean same,
      Set<Long> hosted,
      Map<Long, CodeWarning.Builder> byJob) {
    List<Long> setters = one.setters(hosted);
    if (same || setters.containsAll(hosted)) {
      sinceMillis.remove(one);
      return;
    }
    long now = millis.getAsLong();
    long job = setters.isEmpty() ? 0 : setters.get(0);
    CodeWarning.Builder warning = byJob.computeIfAbsent(job, any -> CodeWarning.newBuilder());
    String why = "the JVM's %s is %s instead of %s".formatted(one.name, one.read.get(), first);
    warning
        .setKind(CodeWarning.Kind.KIND_JVM_DEFAULTS_CHANGED)
        .setJobId(job)
        .setForMillis(now - sinceMillis.computeIfAbsent(one, any -> now))
        .setWhy(warning.getWhy().isEmpty() ? why : warning.getWhy() + ", and " + why);
  }
}
