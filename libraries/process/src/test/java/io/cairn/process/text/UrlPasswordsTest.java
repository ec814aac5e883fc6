package io.cairn.process.text;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UrlPasswordsTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "postgres://ada:%s@db:5432/shop",
        "redis://:%s@cache",
        "mysql://ada@corp:%s@db/shop",
        "jdbc:oracle:thin:ada/%s@db:1521",
        "jdbc:postgresql://db/shop?user=ada&password=%s&ssl=true",
        "jdbc:postgresql://db/shop?sslPassword=%s",
        "jdbc:sqlserver://db;user=ada;PASSWORD=%s;encrypt=true",
        "jdbc:db2://db:50000/shop:password=%s;"
      })
  void aPasswordIsHiddenInProseAndInJson(String url) throws Exception {
    ObjectMapper json = new ObjectMapper();
    String hidden = url.formatted("***");
    for (String password : List.of("hunter2", "p@ss/w:rd", "a\"b'c\\d", "4711", "$1%20é")) {
      String given = url.formatted(password);

      assertEquals(hidden, UrlPasswords.hide(given));
      assertEquals(
          "'" + hidden + "' -> " + hidden + " (new)",
          UrlPasswords.hide("'" + given + "' -> " + given + " (new)"));
      assertEquals(
          json.writeValueAsString(List.of(Map.of("url", hidden), "a@b")),
          UrlPasswords.hide(json.writeValueAsString(List.of(Map.of("url", given), "a@b"))));
    }
  }

  @Test
  void bracesEncloseAPassword() {
    assertEquals("db;password=***;a=b", UrlPasswords.hide("db;password={a; b}}c};a=b"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "https://host:8443/people/ada@example.org",
        "hdfs://nn:8020 belongs to cairn@REALM",
        "http://[::1]:80/a@b",
        "abfs://data@account.example/cairn",
        "give --set password=file:/run/password"
      })
  void otherTextsStayAsTheyAre(String text) {
    assertEquals(text, UrlPasswords.hide(text));
  }
}
