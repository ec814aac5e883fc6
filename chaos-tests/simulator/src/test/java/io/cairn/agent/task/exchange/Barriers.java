package io.cairn.agent.task.exchange;

import io.cairn.agent.channel.ChannelBuffer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Finds the barriers in a buffer. In the product's package, because its reader is not public. */
public final class Barriers {
  private Barriers() {}

  /** The ids of their checkpoints, in order. */
  public static List<Long> in(ChannelBuffer buffer) throws IOException {
    List<Long> ids = new ArrayList<>();
    ElementReader reader = new ElementReader();
    reader.start(buffer);
    while (reader.hasNext()) {
      if (reader.next() == ElementReader.Kind.BARRIER) {
        ids.add(reader.barrier().checkpointId());
      } else {
        int unused = reader.input().skipBytes(reader.recordBytes());
        reader.endRecord();
      }
    }
    return ids;
  }
}
