package io.cairn.testing;

import static io.cairn.api.Serializers.records;

import io.cairn.api.JobBuilder;
import io.cairn.api.Output;
import io.cairn.api.Poll;
import io.cairn.api.SplitSource;
import io.cairn.api.Stream;
import io.cairn.api.TaskContext;
import io.cairn.api.Watermarks;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** An input that a test writes to while its job runs. The source only returns {@code Poll.idle}. */
final class LiveClicks {
  record Click(String page, long at) {}

  private final List<Click> written = new ArrayList<>();
  private boolean ended;

  void write(String page, long atMillis) {
    written.add(new Click(page, atMillis));
  }

  void end() {
    ended = true;
  }

  Stream<Click> read(JobBuilder job, String id, Watermarks watermarks) {
    return job.source(id, 1, Reader::new, records(Click.class))
        .withWatermarksMillis(Click::at, watermarks);
  }

  private final class Reader implements SplitSource<Click> {
    private int next;

    @Override
    public void open(TaskContext context) {
      next = context.restoredSplits().map(kept -> ByteBuffer.wrap(kept.get(0)).getInt()).orElse(0);
    }

    @Override
    public Poll poll(Output<Click> out) throws Exception {
      if (next == written.size()) {
        return ended ? Poll.end() : Poll.idle(Duration.ofMillis(1));
      }
      out.emit(written.get(next++));
      return Poll.more();
    }

    @Override
    public List<byte[]> splits() {
      return List.of(ByteBuffer.allocate(Integer.BYTES).putInt(next).array());
    }
  }
}
