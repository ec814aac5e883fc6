package io.cairn.statereader.model;

import io.cairn.storage.state.operator.OperatorStateStore;
import java.util.function.Function;

/** The kinds of state that a job of Cairn or of Flink can have. */
enum Kind {
  VALUE(KeyedStates.Values::new),
  LIST(KeyedStates.Lists::new),
  MAP(KeyedStates.Maps::new),

  /** Windows, joins and state with a TTL. */
  SPANS(KeyedStates.Spans::new),
  TIMERS(KeyedStates.Timers::new),

  /** The keyed state and the timers of a Flink job. */
  TABLE(TableState::new),

  /** The output that waits in a sink for Kafka or a database. */
  OUTBOX(BlockStates.Outbox::new),

  /** The large operator state of a Flink job. */
  ARRAY(BlockStates.Array::new),
  BLOB(OperatorBlob::new),
  SPLIT_LIST(task -> new OperatorList(task, OperatorStateStore.Redistribution.SPLIT)),
  UNION_LIST(task -> new OperatorList(task, OperatorStateStore.Redistribution.UNION));

  @SuppressWarnings("ImmutableEnumChecker") // The functions have no state.
  private final Function<ModelTask, State> opener;

  Kind(Function<ModelTask, State> opener) {
    this.opener = opener;
  }

  State open(ModelTask task) {
    return opener.apply(task);
  }

  /** One open state of one task. */
  interface State {
    /** Makes a random change in the store and in the model, or compares a read with the model. */
    void change(Model model, Dice dice);

    default void beforeBarrier(Model model, long checkpointId) {}

    /** Removes everything, in the way in which a job would. */
    void clear(Model model, Dice dice);

    /** Adds all that the store has to a model. */
    void read(Model into);
  }
}
