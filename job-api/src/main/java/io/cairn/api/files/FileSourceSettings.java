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
 * @param badRecords what happens to lines that the parser refuses, or nothing for the default
 * @param <T> the record type
 */
public record FileSourceSettings<T>(
    URI file,
    LineParser<T> parser,
    int headerLines,
    long repeat,
    double ratePerSecond,
    Optional<BadRecordPolicy> badRecords)
    implements Supplier<Source<T>>, TypedInput<T> {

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
    this(file, parser, 0, 1, 0, Optional.empty());
  }

  /** Sets how many lines are skipped at the top of each file. The default is none. */
  public FileSourceSettings<T> headerLines(int lines) {
    return new FileSourceSettings<>(file, parser, lines, repeat, ratePerSecond, badRecords);
  }

  /** Sets how many times the input is read. The default is once. */
  public FileSourceSettings<T> repeat(long times) {
    return new FileSourceSettings<>(file, parser, headerLines, times, ratePerSecond, badRecords);
  }

  /** Limits each instance to about this many records per second. The default, 0, is no limit. */
  public FileSourceSettings<T> ratePerSecond(double records) {
    return new FileSourceSettings<>(file, parser, headerLines, repeat, records, badRecords);
  }

  /** Chooses what happens to a bad line. See {@link FileReading#onBadRecord}. */
  public FileSourceSettings<T> onBadRecord(BadRecordPolicy policy) {
    return new FileSourceSettings<>(
        file, parser, headerLines, repeat, ratePerSecond, Optional.of(policy));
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

  FileReading<T> reading() {
    FileReading<T> reading =
        new FileReading<>(file, new TextLines<>(parser, headerLines))
            .repeat(repeat)
            .ratePerSecond(ratePerSecond);
    return badRecords.map(reading::onBadRecord).orElse(reading);
  }
}
