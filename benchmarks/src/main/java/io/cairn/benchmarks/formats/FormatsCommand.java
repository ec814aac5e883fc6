package io.cairn.benchmarks.formats;

import io.cairn.benchmarks.report.BenchReport;
import io.cairn.benchmarks.report.ReportOptions;
import io.cairn.benchmarks.report.Target;
import io.cairn.benchmarks.report.WorkOptions;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The command {@code bin/bench formats}. It measures how much processor time each file format needs
 * per row, and compares this release with an older one. The two releases take turns reading and
 * writing the same records.
 */
@Command(
    name = "formats",
    description = "Compares the cost per row of each file format with an older release.",
    mixinStandardHelpOptions = true)
public final class FormatsCommand implements Callable<Integer> {
  private static final List<String> FORMATS = List.of("csv", "json", "avro", "parquet");
  private static final double MOST = 1.05;

  /**
   * How many files each release processes before the measurement, so that the JIT compiler has run.
   */
  private static final int WARM_UP = 25;

  /**
   * How many files a release processes in each turn. That makes a turn long enough to be timed with
   * a precision of 1 %.
   */
  private static final int FILES = 5;

  @Mixin private WorkOptions work = new WorkOptions();
  @Mixin private ReportOptions options = new ReportOptions();

  @Option(
      names = "--older",
      paramLabel = "DIRECTORY",
      required = true,
      description = "A directory with all jars of an older release.")
  private @Nullable Path older;

  @Option(names = "--rounds", defaultValue = "12", description = "Number of paired measurements.")
  private int rounds;

  /** One of the two releases, with the directory for its files. */
  private record Release(BiFunction<String, Path, Double> cost, Path directory) {
    double nanos(String operation, String format, int files) {
      double sum = 0;
      for (int i = 0; i < files; i++) {
        sum += cost.apply(operation + " " + format, directory.resolve(format));
      }
      return sum / files;
    }
  }

  @Override
  public Integer call() throws Exception {
    BenchReport report = new BenchReport("formats");
    report.setting("rounds", rounds);
    work.run(
        directory -> {
          Release before = release(jars(), Files.createDirectory(directory.resolve("older")));
          Release now = release(classPath(), Files.createDirectory(directory.resolve("present")));
          for (String format : FORMATS) {
            for (String rows : List.of(format, "plain " + format)) {
              compare(report, before, now, "write", rows);
              compare(report, before, now, "read", rows);
            }
          }
        });
    options.publish(report);
    return 0;
  }

  private void compare(
      BenchReport report, Release before, Release now, String operation, String rows) {
    System.err.println(operation + " " + rows);
    before.nanos(operation, rows, WARM_UP);
    now.nanos(operation, rows, WARM_UP);
    List<Double> ratios = new ArrayList<>();
    List<Double> present = new ArrayList<>();
    for (int i = 0; i < rounds; i++) {
      double first = (i % 2 == 0 ? before : now).nanos(operation, rows, FILES);
      double second = (i % 2 == 0 ? now : before).nanos(operation, rows, FILES);
      ratios.add(i % 2 == 0 ? second / first : first / second);
      present.add(i % 2 == 0 ? second : first);
    }
    String name = operation + rows.replace("plain ", "Plain") + "RowOverOlder";
    report.metric(name, median(ratios), Target.atMost(MOST));
    report.detail(operation + " " + rows + ", nanoseconds a row", median(present));
  }

  private static double median(List<Double> values) {
    double[] sorted = values.stream().mapToDouble(Double::doubleValue).sorted().toArray();
    return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
  }

  private List<Path> jars() throws IOException {
    if (older == null) {
      throw new IllegalStateException("--older is required");
    }
    try (Stream<Path> files = Files.list(older)) {
      List<Path> all =
          new ArrayList<>(files.filter(one -> one.toString().endsWith(".jar")).toList());
      all.add(Path.of(RowCost.class.getProtectionDomain().getCodeSource().getLocation().getPath()));
      return all;
    }
  }

  private static List<Path> classPath() {
    return Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
        .map(Path::of)
        .toList();
  }

  /**
   * Loads a release in its own class loader, so that the JIT compiler optimizes each release
   * separately.
   */
  @SuppressWarnings("unchecked") // RowCost implements this BiFunction in every class loader.
  private static Release release(List<Path> classes, Path directory) throws Exception {
    URL[] urls = new URL[classes.size()];
    for (int i = 0; i < urls.length; i++) {
      urls[i] = classes.get(i).toUri().toURL();
    }
    ClassLoader loader = new URLClassLoader(urls, ClassLoader.getPlatformClassLoader());
    Object cost = loader.loadClass(RowCost.class.getName()).getConstructor().newInstance();
    return new Release((BiFunction<String, Path, Double>) cost, directory);
  }
}
