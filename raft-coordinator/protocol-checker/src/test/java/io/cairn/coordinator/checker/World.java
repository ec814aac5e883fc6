package io.cairn.coordinator.checker;

import io.cairn.coordinator.protocol.Command;
import io.cairn.coordinator.protocol.JobCheckpoints;
import java.util.List;

/**
 * A state of the model.
 *
 * @param log the state of the protocol
 * @param attempt the job's newest attempt
 * @param agent the agent, in a scope that has one
 * @param facts everything else
 */
record World(Log log, int attempt, Agent agent, Facts facts) {
  static World initial(Scope scope) {
    World empty = new World(Log.empty(scope), 1, Agent.fresh(), Facts.none());
    return Leaders.observe(empty.plus(new Fact.Started(1, 0)));
  }

  Scope scope() {
    return log.scope();
  }

  JobCheckpoints state() {
    return log.state();
  }

  boolean has(Fact fact) {
    return facts.has(fact);
  }

  <F extends Fact> List<F> all(Class<F> kind) {
    return facts.all(kind);
  }

  World plus(Fact fact) {
    return new World(log, attempt, agent, facts.with(fact, true));
  }

  World minus(Fact fact) {
    return new World(log, attempt, agent, facts.with(fact, false));
  }

  World with(Agent now) {
    return new World(log, attempt, now, facts);
  }

  /** Appends a command to the log. The leader sees the result, and the store is checked. */
  World apply(Command command) {
    Log next = log.after(command);
    return next.equals(log)
        ? this
        : Store.checked(Leaders.observe(new World(next, attempt, agent, facts)));
  }

  /** Returns whether the newest attempt runs, and has not been told to halt at a cut. */
  boolean isRunning() {
    for (Fact.Requested requested : all(Fact.Requested.class)) {
      if (requested.attempt() == attempt && requested.kind().isCut()) {
        return false;
      }
    }
    return !has(new Fact.Failed(attempt));
  }
}
