package io.cairn.coordinator.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.cairn.coordinator.http.Body.OptionalField;
import io.cairn.process.security.Principal;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class BodyTest {
  private enum Speed {
    SLOW,
    FAST
  }

  private record Part(String id, @OptionalField int size) {}

  private record Order(
      String name,
      @OptionalField String note,
      boolean urgent,
      @OptionalField @Nullable Speed speed,
      @OptionalField List<Part> parts,
      @OptionalField Map<String, String> labels,
      @OptionalField @Nullable Long limit,
      @OptionalField @Nullable Part spare) {}

  private static Order read(String json) {
    return new Body(json.replace('`', '"'), Principal.ANYBODY).as(Order.class);
  }

  @Test
  void whatMayLackIsEmptyWhenItIsAbsentOrNull() {
    Order bare = new Order("a", "", false, null, List.of(), Map.of(), null, null);
    assertEquals(bare, read("{`name`:`a`,`requestId`:`r`,`who`:`ann`}"));
    assertEquals(
        bare,
        read("{`name`:`a`,`note`:null,`urgent`:null,`speed`:null,`parts`:null,`spare`:null}"));
  }

  @Test
  void constantsAreReadInAnyCaseAndValuesOfMapsMayBeBlank() {
    assertEquals(
        new Order("a", "", true, Speed.FAST, List.of(new Part("p", 0)), Map.of("k", ""), 7L, null),
        read(
            "{`name`:`a`,`urgent`:true,`speed`:`fast`,`parts`:[{`id`:`p`,`size`:null}],"
                + "`labels`:{`k`:``},`limit`:7}"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          `note`:`n`|name: is missing; it should be a text that is not blank
          `name`:null|name: is missing; it should be a text that is not blank
          `name`:` `|name: should be a text that is not blank, is ` `
          `name`:7|name: should be a text that is not blank, is 7
          `name`:`a`,`note`:``|note: should be a text that is not blank, is ``
          `name`:`a`,`who`:[]|who: should be a text that is not blank, is []
          `name`:`a`,`urgent`:1|urgent: should be true or false, is 1
          `name`:`a`,`urgent`:`true`|urgent: should be true or false, is `true`
          `name`:`a`,`speed`:0|speed: should be one of SLOW, FAST, is 0
          `name`:`a`,`speed`:`1`|speed: should be one of SLOW, FAST, is `1`
          `name`:`a`,`speed`:``|speed: should be one of SLOW, FAST, is ``
          `name`:`a`,`limit`:1.5|limit: should be a whole number, is 1.5
          `name`:`a`,`limit`:`1`|limit: should be a whole number, is `1`
          `name`:`a`,`limit`:``|limit: should be a whole number, is ``
          `name`:`a`,`parts`:{}|parts: should be a list, is {}
          `name`:`a`,`parts`:[null]|parts[0]: is missing; it should be an object
          `name`:`a`,`parts`:[`p`]|parts[0]: should be an object, is `p`
          `name`:`a`,`labels`:{`k`:1}|labels.k: should be a text that is not blank, is 1
          `spare`:{`id`:`p`,`x`:1}|spare.x: is not a known field; the fields here are id, size
          `spare`:{`size`:3000000000}|spare.size: should be a number within range, is 3000000000
          """)
  void aWrongFieldIsNamedWithItsValue(String fields, String told) {
    ProblemException refused = assertThrows(ProblemException.class, () -> read("{" + fields + "}"));
    assertEquals(told, refused.problem().detail().replace('"', '`'));
    assertEquals("invalid-field", refused.problem().code());
  }

  @Test
  void aCommandWithoutFieldsRefusesAny() {
    Body body = new Body("{\"mode\":1}", Principal.ANYBODY);
    assertEquals(
        "mode: is not a known field; the fields here are requestId, who",
        assertThrows(ProblemException.class, body::empty).problem().detail());
  }
}
