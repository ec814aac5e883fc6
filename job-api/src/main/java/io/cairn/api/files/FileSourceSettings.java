package io.cairn.api.files;

import io.cairn.api.BadRecordPolicy;
import io.cairn.api.Serializer;
import io.cairn.api.Source;
import io.cairn.api.TypedInput;
import java.net.URI;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Describes a {@link FileSource} that reads lines of text. Get one from {@link FileSource#lines},
 * adjust it with the methods below, and give it to the job. This class is immutable: each method
 * returns a changed copy. Bad lines are handled as {@link FileReading} describes.
 *
 * @param file a file, a directory or a pattern, as {@code file:///…} or {@code hdfs://…}
 * @param parser the function that turns a line into a record
 * @param headerLines how many lines to skip at the top of a file, each time that it is read
 * @param repeat how many times the input is read, at least 1
 * @param ratePerSecond about how many records each parallel instance emits per second, or 0 for no
 *     limit
 * @param brokenLines what happens to lines that the parser refuses, as set by {@link #onBrokenLine}
 * @param <T> the record type
 */
@SuppressWarnings("deprecation") // supports the former ways to handle bad records
public record FileSourceSettings<T>(
    URI file,
    LineParser<T> parser,
    int headerLines,
    long repeat,
    double ratePerSecond,
    BrokenLines brokenLines)
    implements Supplier<Source<T>>, TypedInput<T> {

  /**
   * A parser that also carries the policy for bad records. The settings store the policy in this
   * way because they cannot get another field. A new field would change their public constructor,
   * which already compiled jobs may call.
   */
  private record WithPolicy<T>(LineParser<T> parser, BadRecordPolicy policy)
      implements LineParser<T> {
    @Override
    public T parse(String line) throws Exception {
      return parser.parse(line);
    }
  }

  public FileSourceSettings {
    String path = file.getPath();
    if (file.getScheme() == null || path == null || !path.startsWith("/")) {
      throw new IllegalArgumentException(
          "'" + file + "' is not an absolute URI; write file:///path or hdfs://host:port/path");
    }
    if (headerLines < 0 || repeat < 1 || !(ratePerSecond >= 0)) {
      throw new IllegalArgumentException(
          "header lines %d, repeat %d, rate %s: repeat must be 1 or more, the others 0 or more"
              .formatted(headerLines, repeat, ratePerSecond));
    }
  }

  FileSourceSettings(URI file, LineParser<T> parser) {
    this(file, parser, 0, 1, 0, BrokenLines.FAIL);
  }

  /** Sets how many lines are skipped at the top of each file. The default is none. */
  public FileSourceSettings<T> headerLines(int lines) {
    return new FileSourceSettings<>(file, parser, lines, repeat, ratePerSecond, brokenLines);
  }

  /** Sets how many times the input is read. The default is once. */
  public FileSourceSettings<T> repeat(long times) {
    return new FileSourceSettings<>(file, parser, headerLines, times, ratePerSecond, brokenLines);
  }

  /** Limits each instance to about this many records per second. The default, 0, is no limit. */
  public FileSourceSettings<T> ratePerSecond(double records) {
    return new FileSourceSettings<>(file, parser, headerLines, repeat, records, brokenLines);
  }

  /** Chooses what happens to a bad line. See {@link FileReading#onBadRecord}. */
  public FileSourceSettings<T> onBadRecord(BadRecordPolicy policy) {
    LineParser<T> carrier = new WithPolicy<>(plainParser(), policy);
    return new FileSourceSettings<>(file, carrier, headerLines, repeat, ratePerSecond, brokenLines);
  }

  /**
   * Chooses whether a bad line fails the task or is skipped. Any number of lines may be skipped.
   * Prefer {@link #onBadRecord}, which can also set a limit.
   *
   * @deprecated use {@link #onBadRecord}
   */
  @Deprecated(since = "0.4.0")
  public FileSourceSettings<T> onBrokenLine(BrokenLines policy) {
    // FAIL is also the default of brokenLines. To tell an explicit FAIL from that default, it is
    // stored as a BadRecordPolicy too.
    FileSourceSettings<T> changed =
        new FileSourceSettings<>(file, plainParser(), headerLines, repeat, ratePerSecond, policy);
    return policy == BrokenLines.FAIL ? changed.onBadRecord(BadRecordPolicy.fail()) : changed;
  }

  /** Also reads the files that arrive later. See {@link FileReading#watch()}. */
  public FileReading<T> watch() {
    return reading().watch();
  }

  /** Follows the files while they are written. See {@link FileReading#tail}. */
  public FileTail<T> tail() {
    return reading().tail();
  }

  /** Creates the source for one task. */
  public FileSource<T> build() {
    return reading().build();
  }

  @Override
  public Source<T> get() {
    return build();
  }

  /**
   * Returns the serializer of the records, if they are plain lines or the parser knows their type.
   */
  @Override
  public Optional<Serializer<T>> recordSerializer() {
    return reading().recordSerializer();
  }

  private LineParser<T> plainParser() {
    return parser instanceof WithPolicy<T> carrier ? carrier.parser() : parser;
  }

  FileReading<T> reading() {
    FileReading<T> reading =
        new FileReading<>(file, new TextLines<>(plainParser(), headerLines))
            .repeat(repeat)
            .ratePerSecond(ratePerSecond);
    if (parser instanceof WithPolicy<T> carrier) {
      return reading.onBadRecord(carrier.policy());
    }
    return brokenLines == BrokenLines.SKIP ? reading.onBrokenRecord(brokenLines) : reading;
  }
}
