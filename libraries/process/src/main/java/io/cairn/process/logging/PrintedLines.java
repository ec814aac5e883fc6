package io.cairn.process.logging;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.time.Duration;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;

/**
 * Copies the lines that the threads of jobs print, while it passes every byte on unchanged. A job
 * may print all its results, so only the first lines of each period are copied. The lock of the
 * enclosing {@link PrintStream} guards this class.
 */
final class PrintedLines extends OutputStream {
  /** The most lines of one job in one period. They fit into one heartbeat. */
  static final int MAX_LINES = 100;

  static final Duration PERIOD = Duration.ofSeconds(10);

  /** This is enough for the 2,000 characters that a job's log keeps of a line. */
  private static final int MAX_LINE_BYTES = 8 << 10;

  private final ThreadLocal<ByteArrayOutputStream> unfinished =
      ThreadLocal.withInitial(ByteArrayOutputStream::new);
  private final Map<JobCodeLoader, Allowance> allowances = new WeakHashMap<>();
  private final PrintStream target;
  private final Charset charset;
  private final BiConsumer<Long, String> copies;
  private final LongSupplier nanoClock;

  private static final class Allowance {
    long sinceNanos;
    long lines;
  }

  private PrintedLines(
      PrintStream target,
      Charset charset,
      BiConsumer<Long, String> copies,
      LongSupplier nanoClock) {
    this.target = target;
    this.charset = charset;
    this.copies = copies;
    this.nanoClock = nanoClock;
  }

  /**
   * Returns a stream that takes the place of the target.
   *
   * @param copies gets the id of a job and its line
   */
  static PrintStream copying(
      PrintStream target, BiConsumer<Long, String> copies, LongSupplier nanoClock) {
    Charset charset = charsetOf(target);
    return new PrintStream(new PrintedLines(target, charset, copies, nanoClock), false, charset);
  }

  private static Charset charsetOf(PrintStream stream) {
    try {
      return (Charset) PrintStream.class.getMethod("charset").invoke(stream);
    } catch (ReflectiveOperationException beforeJava18) {
      return Charset.defaultCharset();
    }
  }

  @Override
  public void write(int value) {
    write(new byte[] {(byte) value}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int offset, int length) {
    target.write(bytes, offset, length);
    JobCodeLoader job = JobCodeLoader.ofThisThread();
    if (job == null) {
      return;
    }
    ByteArrayOutputStream line = unfinished.get();
    int start = offset;
    for (int at = offset; at < offset + length; at++) {
      if (bytes[at] == '\n') {
        line.write(bytes, start, Math.min(at - start, MAX_LINE_BYTES - line.size()));
        copy(job, line);
        line.reset();
        start = at + 1;
      }
    }
    line.write(bytes, start, Math.min(offset + length - start, MAX_LINE_BYTES - line.size()));
  }

  private void copy(JobCodeLoader job, ByteArrayOutputStream line) {
    Allowance used = allowances.computeIfAbsent(job, any -> new Allowance());
    long now = nanoClock.getAsLong();
    if (used.lines == 0 || now - used.sinceNanos >= PERIOD.toNanos()) {
      used.sinceNanos = now;
      used.lines = 0;
    }
    if (++used.lines <= MAX_LINES) {
      copies.accept(job.jobId(), line.toString(charset).stripTrailing());
    } else if (used.lines == MAX_LINES + 1) {
      copies.accept(
          job.jobId(),
          "(the job prints more than %d lines in %d s; the rest is only in the agent's output)"
              .formatted(MAX_LINES, PERIOD.toSeconds()));
    }
  }

  @Override
  public void flush() {
    target.flush();
  }
}
