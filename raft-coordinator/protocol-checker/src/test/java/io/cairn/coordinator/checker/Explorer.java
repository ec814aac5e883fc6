package io.cairn.coordinator.checker;

import io.cairn.coordinator.invariants.Violation;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Visits every world of a scope, breadth first, so that the trace of a violation is a shortest one.
 * It compares whole worlds and not their hashes, so it cannot miss one. An instance is used once,
 * by one thread.
 */
public final class Explorer {
  private final Scope scope;
  private final List<World> worlds = new ArrayList<>();
  private final Map<World, Integer> numbers = new HashMap<>();
  private final IntList parents = new IntList();
  private final LostLog lostLog = new LostLog();

  /** The moves between worlds that {@link #checkLiveness} may use, without and with retries. */
  private final Edges progress = new Edges();

  private final Edges retries = new Edges();

  /** The worlds in which a checkpoint can complete at once. */
  private final BitSet completing = new BitSet();

  /** Those of them in which that checkpoint becomes the restore point. */
  private final BitSet advancing = new BitSet();

  /**
   * What a run has covered.
   *
   * @param worlds the states of the model
   * @param protocolStates the states of the protocol alone
   * @param stores the contents of the store from which the reader has chosen a checkpoint
   * @param moves the moves that were tried, including those that changed nothing
   * @param commands the names of the protocol's commands that have changed a state
   */
  public record Coverage(
      int worlds, int protocolStates, long stores, long moves, Set<String> commands) {}

  private Explorer(Scope scope) {
    this.scope = scope;
  }

  /**
   * Checks a scope.
   *
   * @throws Violation with the shortest trace that leads to it
   */
  public static Coverage check(Scope scope) {
    return new Explorer(scope).run();
  }

  private Coverage run() {
    number(World.initial(scope), -1);
    long tried = 0;
    for (int from = 0; from < worlds.size(); from++) {
      for (Move move : moves(worlds.get(from))) {
        follow(from, move);
        tried++;
      }
    }
    checkLiveness();
    Log log = worlds.get(0).log();
    return new Coverage(
        worlds.size(), log.statesReached(), lostLog.storesRead(), tried, log.commandsReached());
  }

  private List<Move> moves(World world) {
    List<Move> moves = new ArrayList<>();
    Leaders.addMoves(scope, world, moves);
    Tasks.addMoves(scope, world, moves);
    Agents.addMoves(scope, world, moves);
    Restarts.addMoves(scope, world, moves);
    return moves;
  }

  private void follow(int from, Move move) {
    World next;
    try {
      next = move.next().get();
      if (!next.equals(worlds.get(from)) && !numbers.containsKey(next)) {
        lostLog.check(next);
      }
    } catch (Violation violation) {
      throw traced(String.valueOf(violation.getMessage()), from, List.of(move.line()));
    }
    if (next.equals(worlds.get(from))) {
      return;
    }
    int to = number(next, from);
    switch (move.kind()) {
      case COMPLETION -> {
        completing.set(from);
        progress.add(from, to);
        if (!next.state().newestCompleted().equals(worlds.get(from).state().newestCompleted())) {
          advancing.set(from);
        }
      }
      case PROGRESS -> progress.add(from, to);
      case RETRY -> retries.add(from, to);
      case FAULT -> {}
    }
  }

  private int number(World world, int parent) {
    Integer known = numbers.putIfAbsent(world, worlds.size());
    if (known != null) {
      return known;
    }
    worlds.add(world);
    parents.add(parent);
    return worlds.size() - 1;
  }

  private void checkLiveness() {
    Edges.markSources(completing, progress);
    require(
        completing,
        world ->
            world.state().unfinished().stream().anyMatch(open -> !world.state().isDoomed(open)),
        "invariant 2: a checkpoint is unfinished, and cannot complete although no task fails");
    Edges.markSources(advancing, progress, retries);
    require(
        advancing,
        world -> Leaders.mayRequest(scope, world),
        "liveness: the job runs, and no checkpoint can complete any more");
  }

  private void require(BitSet reaching, Predicate<World> mustReach, String otherwise) {
    for (int i = reaching.nextClearBit(0); i < worlds.size(); i = reaching.nextClearBit(i + 1)) {
      if (mustReach.test(worlds.get(i))) {
        throw traced(otherwise, i, List.of());
      }
    }
  }

  /** Only the parent of each world is remembered, so the move between them is searched again. */
  private Violation traced(String message, int world, List<String> last) {
    Deque<String> lines = new ArrayDeque<>(last);
    for (int child = world; child > 0; child = parents.get(child)) {
      for (Move move : moves(worlds.get(parents.get(child)))) {
        if (move.next().get().equals(worlds.get(child))) {
          lines.addFirst(move.line());
          break;
        }
      }
    }
    StringBuilder text =
        new StringBuilder(message + "\nThe shortest trace in the scope '" + scope.name() + "':");
    int step = 0;
    for (String line : lines) {
      text.append("\n").append(++step).append(". ").append(line);
    }
    return new Violation(text.toString());
  }
}
