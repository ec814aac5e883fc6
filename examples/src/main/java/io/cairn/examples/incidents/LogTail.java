package io.cairn.examples.incidents;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.cairn.api.Output;
import io.cairn.api.Poll;
import io.cairn.api.Source;
import io.cairn.api.TaskContext;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.time.Duration;

/** A source that reads the lines of a growing file. Its position is a byte offset. */
final class LogTail implements Source<String> {
  private static final int MOST_BYTES = 1 << 16;

  private final Path log;

  @SuppressWarnings("NullAway.Init") // open sets it before any other call
  private FileChannel file;

  private long position;

  LogTail(Path log) {
    this.log = log;
  }

  @Override
  public void open(TaskContext context) throws IOException {
    file = FileChannel.open(log);
    position = context.restored().map(bytes -> ByteBuffer.wrap(bytes).getLong()).orElse(0L);
  }

  @Override
  public Poll poll(Output<String> out) throws Exception {
    ByteBuffer read = ByteBuffer.allocate(MOST_BYTES);
    int length = file.read(read, position);
    int begin = 0;
    for (int at = 0; at < length; at++) {
      if (read.get(at) == '\n') {
        out.emit(new String(read.array(), begin, at - begin, UTF_8));
        begin = at + 1;
      }
    }
    if (begin == 0 && length == MOST_BYTES) {
      throw new IOException(log + " has a line of more than " + MOST_BYTES + " bytes");
    }
    position += begin; // an unfinished line is read again by the next poll
    return begin > 0 ? Poll.more() : Poll.idle(Duration.ofMillis(100));
  }

  @Override
  public byte[] snapshot() {
    return ByteBuffer.allocate(Long.BYTES).putLong(position).array();
  }

  @Override
  public void close() throws IOException {
    if (file != null) {
      file.close();
    }
  }
}
