package io.cairn.flink.adapter.state;

import com.sun.management.ThreadMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.apache.flink.core.memory.DataInputDeserializer;
import org.apache.flink.core.memory.DataOutputSerializer;
import org.apache.flink.util.function.FunctionWithException;

/**
 * Estimates the heap that similar objects of one state take. Any use may change an object's size,
 * but measuring it means serializing it. So only a sample of the uses is measured, which shows how
 * fast objects grow. An object is also measured whenever it should have grown by a quarter. All
 * those measurements together serialize five times its final size.
 */
final class Sizes {

  /** The longest run of uses without a sample. The runs are random, because records have cycles. */
  private static final int MAX_GAP = 128;

  /** The cache must have room for each use of a run to add this much. */
  private static final int GAP_BYTES = 512 << 10;

  /** Measuring a large object costs more, so it makes the next run up to four times as long. */
  private static final int LARGE_BYTES = 16 << 10;

  /** Objects are measured after the operator's call has finished them, unless this many wait. */
  private static final int MAX_DUE = 64;

  /** The heap that an object takes, however small it is. Less growth is not measured. */
  private static final int OBJECT_BYTES = 60;

  private static final int MIN_INFLATION = 3;
  private static final int MAX_INFLATION = 32;

  /** A measurement counts in an average for about this many later ones. */
  private static final int MEMORY = 16;

  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

  private final CachedState<?, ?, ?, ?> state;
  private final FunctionWithException<DataInputDeserializer, ?, IOException> reader;
  private final SplittableRandom random = new SplittableRandom(0);
  private final List<Sized> due = new ArrayList<>();
  private final Trend ofNew = new Trend();
  private final Trend ofKnown = new Trend();
  private long usualNewBytes;
  private long measurements;
  private long recentReadBytes;
  private long allReadBytes;
  private double recentRatio;
  private double overallRatio;

  /** How much larger objects are than their serialized form, with a quarter for unseen growth. */
  private long inflation = MIN_INFLATION;

  /** Something in the cache that has an estimated serialized size. */
  abstract static class Sized {
    long size;

    /** The uses since the size was last known, and the bytes that each use before had added. */
    private int uses;

    private float growth;
    private boolean isKnown;
    private boolean isDue;

    /** Writes the object to the state's buffer. What is measured in parts writes nothing. */
    void serialize() throws IOException {}

    /** Returns the whole size, given that of what {@link #serialize} has just written. */
    long sizeOf(int writtenBytes) {
      return writtenBytes;
    }

    void setSize(long serializedBytes) {
      size = serializedBytes;
    }
  }

  /** The recent growth of either new objects, beyond their usual size, or of measured ones. */
  private static final class Trend {
    private double grownBytes;
    private double uses;
    private double growth;
    private int untilSample;

    /** A rare large object is remembered until the later ones add up to many times its size. */
    void learn(long errorBytes, int moreUses, long size) {
      double kept = 1 - Math.min(1, (size + 4 * OBJECT_BYTES) / (grownBytes + 1)) / MEMORY;
      grownBytes = Math.max(0, kept * grownBytes + errorBytes);
      uses = kept * uses + moreUses;
      growth = grownBytes / uses;
    }
  }

  /** Takes a function that reads what {@link Sized#serialize} has written. */
  Sizes(
      CachedState<?, ?, ?, ?> state,
      FunctionWithException<DataInputDeserializer, ?, IOException> reader) {
    this.state = state;
    this.reader = reader;
  }

  long heapBytes(int objects, long serializedBytes) {
    return (long) objects * OBJECT_BYTES + serializedBytes * inflation;
  }

  /** Notes that the operator has stored an object, or has got one that it may change. */
  void used(Sized object) {
    if (!object.isKnown && object.size == 0) {
      object.setSize(usualNewBytes);
    }
    Trend trend = object.isKnown ? ofKnown : ofNew;
    double unseenHeap = ++object.uses * Math.max(trend.growth, object.growth) * inflation;
    if ((--trend.untilSample < 0 || 4 * unseenHeap > heapBytes(4, object.size)) && !object.isDue) {
      trend.untilSample = random.nextInt(1 + gapAfter(object));
      if (due.isEmpty()) {
        state.cache.afterCall(this, () -> measureDue(true));
      } else if (due.size() == MAX_DUE) {
        measureDue(false);
      }
      object.isDue = true;
      due.add(object);
    }
  }

  /** Returns the longest next run. It is short at first, and in a cache that fills quickly. */
  private int gapAfter(Sized object) {
    long gap = Math.min(MAX_GAP, Math.min(measurements, state.cache.allowedBytes() / GAP_BYTES));
    return (int) (gap * (object.isKnown ? Math.min(4, 1 + object.size / LARGE_BYTES) : 1));
  }

  /** Lets go of an object that has left the state or the cache. */
  void forget(Sized object) {
    if (object.isDue) {
      due.removeIf(each -> each == object);
    }
  }

  /** Notes the real size of an object that has been read or serialized. */
  void known(Sized object, long size) {
    if (object.uses > 0) {
      (object.isKnown ? ofKnown : ofNew).learn(size - object.size, object.uses, size);
      object.growth = (float) (size - object.size) / object.uses;
      usualNewBytes += !object.isKnown && object.uses <= 2 ? (size - usualNewBytes) / 4 : 0;
    }
    object.uses = 0;
    object.isKnown = true;
    object.setSize(size);
  }

  private void measureDue(boolean isAfterCall) {
    for (Sized object : due) {
      object.isDue = false;
      try {
        state.out.clear();
        object.serialize();
      } catch (IOException | RuntimeException unfinished) {
        object.uses = 0; // The operator may yet finish the object. If not, writing it will fail.
        state.out = new DataOutputSerializer(1); // Kryo keeps half an object for the old buffer.
        continue;
      }
      try {
        if (measurements % MEMORY == 0 && !state.isPinned()) {
          learnInflation();
        }
        measurements++;
      } catch (IOException | RuntimeException unreadable) {
        // Within a call, the object may be unfinished, and the next one is read instead.
        if (isAfterCall) {
          state.cannotReadBack(unreadable);
        }
      }
      known(object, object.sizeOf(state.out.length()));
    }
    due.clear();
  }

  /** Reads the buffer again. Its objects cannot take more heap than that allocates. */
  private void learnInflation() throws IOException {
    int size = state.out.length();
    long before = THREADS.getCurrentThreadAllocatedBytes();
    var unused = reader.apply(state.input(state.out.getSharedBuffer(), 0, size));
    long allocated = THREADS.getCurrentThreadAllocatedBytes() - before - OBJECT_BYTES;
    double ratio = Math.min(MAX_INFLATION, 1.25 * allocated / (size + 1));
    recentReadBytes += size + 1 - recentReadBytes / 4;
    recentRatio += (ratio - recentRatio) * (size + 1) / recentReadBytes;
    allReadBytes += size + 1;
    overallRatio += (ratio - overallRatio) * (size + 1) / allReadBytes;
    // Older objects of another shape may still be in the cache, or may come back into it.
    inflation = Math.max(MIN_INFLATION, (long) Math.ceil(Math.max(recentRatio, overallRatio)));
  }
}
