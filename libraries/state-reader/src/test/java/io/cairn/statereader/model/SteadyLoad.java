package io.cairn.statereader.model;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.api.Serializers;
import io.cairn.api.SpanState;
import io.cairn.api.TaskBlocks;
import io.cairn.api.ValueState;
import io.cairn.storage.state.KeyedStateStore;
import io.cairn.storage.state.keyed.TimedRows;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;

/** What a job does between two barriers, for ever, with a state that does not grow. */
enum SteadyLoad {
  /** A sink stages a block, delivers the one before, and removes it. */
  OUTBOX {
    @Override
    LongConsumer open(KeyedStateStore store) {
      TaskBlocks blocks = store.blocks("outbox", "bytes");
      return round -> {
        blocks.put("o", round + 1, new byte[100]);
        assertEquals(round > 0, blocks.get("o", round) != null);
        blocks.removeUpTo("o", round);
      };
    }
  },

  /** A window ends at each barrier. */
  WINDOWS {
    @Override
    LongConsumer open(KeyedStateStore store) {
      SpanState<Long, Long> spans = store.spans("w", Serializers.longs(), Serializers.longs());
      return round -> {
        store.setCurrentKey(new byte[] {1}, 0);
        spans.put(round + 1, 0L, round);
        spans.forgetBefore(round);
      };
    }
  },

  /** Enough timers fire for a range deletion at each barrier. */
  TIMERS {
    @Override
    LongConsumer open(KeyedStateStore store) {
      TimedRows timers = store.timed("timers");
      return round -> {
        store.setCurrentKey(new byte[] {1}, 0);
        LongStream.range(0, 70).forEach(i -> timers.add(round * 100 + i, ""));
        while (timers.takeDue(round * 100 - 1) != null) {
          store.clearCurrentKey();
        }
      };
    }
  },

  /** Each key lives for a few barriers, and never returns. */
  PASSING_KEYS {
    @Override
    LongConsumer open(KeyedStateStore store) {
      ValueState<Long> value = store.value("value", Serializers.longs());
      return round -> {
        store.setCurrentKey(ModelTask.bytes((int) round + 5));
        value.put(round);
        store.setCurrentKey(ModelTask.bytes((int) round));
        value.clear();
      };
    }
  };

  /** Opens the states, and returns what happens before the barrier with a given number. */
  abstract LongConsumer open(KeyedStateStore store);
}
