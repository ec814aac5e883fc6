package io.cairn.process.diagnostics;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Counts equal stacks, in bounded memory. A stack that finds no room loses frames, but its samples
 * always count for its operator and its state. Only one thread may use an instance.
 */
public final class StackCounts {
  /** Stands for the frames that had no room. */
  public static final String LEFT_OUT = "(frames left out)";

  /** This many stacks of at most 256 shared frames take about 4 MB. */
  static final int MAX_STACKS = 4_000;

  /** The size of a stack in JSON, apart from its operator and its frames. */
  private static final int ENTRY_BYTES = 80;

  private final Map<Key, Long> counts = new LinkedHashMap<>();
  private final Map<String, String> sharedFrames = new HashMap<>();

  private record Key(String operator, String state, List<String> frames) {}

  /** A stack, from its outermost frame to its innermost one, and how often it was seen. */
  public record Counted(String operator, String state, List<String> frames, long samples) {
    private Counted with(String... fewer) {
      return new Counted(operator, state, List.of(fewer), samples);
    }

    private int bytes() {
      return ENTRY_BYTES
          + operator.length()
          + frames.stream().mapToInt(frame -> frame.getBytes(UTF_8).length + 3).sum();
    }
  }

  /** Creates an instance without samples. */
  public StackCounts() {}

  /** Returns the innermost frame outside the JDK, which says more than a sleep or a hash map. */
  public static String methodOf(List<String> frames) {
    for (int i = frames.size() - 1; i >= 0; i--) {
      if (Stream.of("java.", "jdk.", "sun.").noneMatch(frames.get(i)::startsWith)) {
        return frames.get(i);
      }
    }
    return frames.isEmpty() ? LEFT_OUT : frames.get(frames.size() - 1);
  }

  /** Adds the samples of a stack. */
  public void add(Counted stack) {
    Key key = new Key(stack.operator(), stack.state(), stack.frames());
    if (!counts.containsKey(key)) {
      List<String> frames = counts.size() < MAX_STACKS ? stack.frames() : List.of(LEFT_OUT);
      key =
          new Key(
              key.operator(),
              key.state(),
              frames.stream()
                  .map(frame -> sharedFrames.computeIfAbsent(frame, same -> same))
                  .toList());
    }
    counts.merge(key, stack.samples(), Long::sum);
  }

  /**
   * Returns the stacks, the most frequent first. Whole stacks get three quarters of the room. Rarer
   * ones keep only their {@linkplain #methodOf method}, and the rarest keep no frame.
   */
  public List<Counted> within(int maxBytes) {
    StackCounts kept = new StackCounts();
    int room = maxBytes;
    for (Counted stack : sorted()) {
      Counted fitting = stack;
      if (room - stack.bytes() < maxBytes / 4 && stack.frames().size() > 1) {
        fitting = stack.with(LEFT_OUT, methodOf(stack.frames()));
      }
      if (fitting.bytes() > room) {
        fitting = stack.with(LEFT_OUT);
      }
      int before = kept.counts.size();
      kept.add(fitting);
      room -= kept.counts.size() > before ? fitting.bytes() : 0;
    }
    return kept.sorted();
  }

  private List<Counted> sorted() {
    List<Counted> all = new ArrayList<>();
    counts.forEach(
        (key, samples) -> all.add(new Counted(key.operator(), key.state(), key.frames(), samples)));
    all.sort(Comparator.comparingLong(Counted::samples).reversed());
    return all;
  }
}
