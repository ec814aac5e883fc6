package io.cairn.flink.adapter.state;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.api.bare.RowStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.apache.flink.api.common.typeutils.base.LongSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class KeyGroupQueueTest {
  private final Stores stores = new Stores(Stores.Snapshots.USUAL);
  private final RowStore store = stores.newStore(1).rows();

  @AfterEach
  void closeStores() throws IOException {
    stores.close();
  }

  private KeyGroupQueue<Long> open(int capacity) {
    return new KeyGroupQueue<>(
        new KeyGroupQueue.Shared<>(store.open("queue"), LongSerializer.INSTANCE, capacity), 0);
  }

  @Test
  void aQueueHoldsWhatASortedSetHoldsThroughFlushesAndReopenings() {
    long seed = Long.getLong("cairn.seed", new Random().nextLong());
    System.out.println("KeyGroupQueueTest: -Dcairn.seed=" + seed);
    Random random = new Random(seed);
    TreeSet<Long> model = new TreeSet<>();
    KeyGroupQueue<Long> queue = open(2);
    for (int step = 0; step < 20_000; step++) {
      long element = step / 20L + random.nextInt(60);
      Long head = model.ceiling(0L);
      int choice = random.nextInt(100);
      if (choice < (step / 500 % 2 == 0 ? 65 : 25)) {
        model.add(element);
        assertEquals(!model.first().equals(head), queue.add(element));
      } else if (choice < 80) {
        model.remove(element);
        assertEquals(head != null && head == element, queue.remove(element));
      } else if (choice < 82) {
        queue.allow(random.nextInt(40), random.nextInt(10));
      } else if (choice < 97) {
        assertEquals(model.pollFirst(), queue.poll());
      } else if (choice < 98) {
        assertEquals(model.size(), queue.size());
      } else if (choice < 99) {
        List<Long> found = new ArrayList<>();
        queue.iterator().forEachRemaining(found::add);
        assertEquals(List.copyOf(model), found);
      } else {
        queue.flush();
        queue = open(2 + random.nextInt(30));
      }
      assertEquals(model.ceiling(0L), queue.peek());
    }
  }

  @Test
  void timersThatEndBetweenTwoFlushesAreNeverWritten() {
    KeyGroupQueue<Long> queue = open(16);
    for (long time = 0; time < 1_000; time++) {
      queue.add(time);
      queue.add(time + 5_000);
      queue.remove(time + 5_000);
      assertEquals(time, queue.poll());
    }
    queue.flush();
    assertEquals(Set.of(), store.names());
  }
}
