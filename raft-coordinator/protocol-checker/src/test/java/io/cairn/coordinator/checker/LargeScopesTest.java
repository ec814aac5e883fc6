package io.cairn.coordinator.checker;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("full")
class LargeScopesTest {
  static List<Scope> scopes() {
    return Scope.LARGE;
  }

  @ParameterizedTest
  @MethodSource("scopes")
  void theProtocolKeepsItsInvariantsInEveryOrder(Scope scope) {
    assertTrue(ExplorerTest.check(List.of(scope)).contains("Complete"));
  }
}
