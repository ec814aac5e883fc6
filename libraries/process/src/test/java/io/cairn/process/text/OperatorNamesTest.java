package io.cairn.process.text;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The names of Flink's operators in sentences. */
class OperatorNamesTest {
  private static final String ID = "parse-20ba6b65";

  private static String named(String description, String text) {
    return OperatorNames.of(Map.of(ID, description)).in(text);
  }

  @Test
  void aNameOfSeveralWordsIsQuotedAndALongOneEndsAfterAnOperator() {
    assertEquals("$1/2 is busy", named("$1\nits details", ID + "/2 is busy"));
    assertEquals("held by \"Source: orders\"/0", named("Source: orders", "held by " + ID + "/0"));
    assertEquals(
        "\"parse -> enrich -> large -> …\"", named("parse -> enrich -> large -> Sink: Print", ID));
    assertEquals('"' + "😀".repeat(32) + "…\"", named("😀".repeat(33), ID));
  }

  @Test
  void aNameHasNoLiteralsMarksOrControlCharacters() {
    assertEquals("\"Calc…\"", named("Calc(select=['salt'])", ID));
    assertEquals("ab", named("a\u001b" + PrivateText.END + "b", ID));
  }

  @Test
  void commandsPathsAndPrivatePartsKeepTheirIds() {
    for (String kept :
        List.of(
            "'cairn job tap shop " + ID + "'",
            "--drop " + ID,
            "jobs/" + ID,
            "re-" + ID,
            PrivateText.ofError("no " + ID))) {
      assertEquals("Parse: " + kept + "; Parse", named("Parse", ID + ": " + kept + "; " + ID));
    }
  }

  @Test
  void anOperatorWithoutANameOfItsOwnKeepsItsId() {
    assertEquals(ID, named("", ID));
    assertEquals(ID, OperatorNames.of(Map.of(ID, "Map", "map-0123abcd", "Map")).in(ID));
  }
}
