package io.cairn.coordinator.checker;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The only test that PIT runs against each mutant. Its name keeps it out of all other runs. */
class MutantJudge {
  static List<Scope> scopes() {
    return Scope.TINY;
  }

  @ParameterizedTest
  @MethodSource("scopes")
  void noInvariantIsBrokenAndCheckpointsComplete(Scope scope) {
    assertTrue(Explorer.check(scope).commands().contains("Complete"));
  }
}
