package io.cairn.api;

import java.util.List;

/**
 * The former name of {@link OperatorState}.
 *
 * @param <V> the element type
 * @deprecated use {@link OperatorState}
 */
@Deprecated(since = "0.4.0")
public interface TaskList<V> extends OperatorState<V> {

  /**
   * The former name of {@link OperatorState.Redistribution}. The constants of both enums correspond
   * to each other in order.
   */
  enum Sharing {
    DEALT,
    TO_ALL,
    SAME;

    @SuppressWarnings("EnumOrdinal") // both enums have their constants in the same order
    static Sharing of(Redistribution redistribution) {
      return values()[redistribution.ordinal()];
    }

    /** Returns the corresponding constant of the new enum. */
    @Internal
    @SuppressWarnings("EnumOrdinal")
    public Redistribution redistribution() {
      return Redistribution.values()[ordinal()];
    }
  }

  /** Wraps operator state so that it implements this deprecated interface. */
  @Internal
  static <V> TaskList<V> of(OperatorState<V> state) {
    return new TaskList<>() {
      @Override
      public List<V> get() {
        return state.get();
      }

      @Override
      public void add(V element) {
        state.add(element);
      }

      @Override
      public void set(List<? extends V> elements) {
        state.set(elements);
      }
    };
  }
}
