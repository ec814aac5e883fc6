package io.cairn.coordinator.checker;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.coordinator.protocol.Command;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class ExplorerTest {
  @Test
  void theProtocolKeepsItsInvariantsInEveryOrderAndEveryCommandIsReached() {
    assertEquals(commands(Command.class), check(Scope.SMALL));
  }

  /** Checks the scopes, prints what each has covered, and returns the commands that mattered. */
  static Set<String> check(List<Scope> scopes) {
    Set<String> reached = new TreeSet<>();
    for (Scope scope : scopes) {
      Explorer.Coverage coverage = Explorer.check(scope);
      System.out.println(scope + ": " + coverage);
      reached.addAll(coverage.commands());
    }
    return reached;
  }

  static Set<String> commands(Class<?> type) {
    if (type.isRecord()) {
      return Set.of(type.getSimpleName());
    }
    Set<String> names = new TreeSet<>();
    for (Class<?> kind : type.getPermittedSubclasses()) {
      names.addAll(commands(kind));
    }
    return names;
  }
}
