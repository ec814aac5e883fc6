package io.cairn.cli.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AdminClientsTest {
  @ParameterizedTest
  @CsvSource({
    "c1:7301, '', c1:7301",
    "ops.example/a/b, :443, ops.example:443/a/b",
    "ops.example:8443/cairn, :443, ops.example:8443/cairn",
    "[::1]/cairn, :80, [::1]:80/cairn",
    "[::1]:7301, :80, [::1]:7301"
  })
  void anAddressGetsTheUsualPortAndKeepsItsPrefix(String typed, String port, String expected) {
    assertEquals(expected, AdminClients.checked(typed, port));
  }

  @ParameterizedTest
  @CsvSource({
    "ops.example/cairn, lacks a port",
    "ftp://ops.example, or a URL such as",
    "https://ops.example/cairn/#/jobs, or a URL such as",
    "https://ops.example/cairn/../x, or a URL such as",
    "https://ops.example/cairn/api/v1, should end before /api/v1"
  })
  void anAddressThatCannotWorkIsExplained(String typed, String advice) {
    String message =
        assertThrows(IllegalArgumentException.class, () -> AdminClients.parse(typed)).getMessage();
    assertTrue(message.contains(advice), message);
  }
}
