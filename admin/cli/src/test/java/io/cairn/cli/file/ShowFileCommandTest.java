package io.cairn.cli.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.cairn.cli.CairnMain;
import io.cairn.process.ExitCode;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** A person sees what is in a file, and pastes the record that reads it. */
class ShowFileCommandTest {
  private static final String SALES =
      "Artikel;Stück;Preis;Tag\n0012;1.000;1.234,50;31.12.2024\n0013;12;9,90;01.01.2025\n";

  @TempDir Path directory;

  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  private int run(String... words) {
    CommandLine line = CairnMain.commandLine();
    line.setOut(new PrintWriter(out, true));
    line.setErr(new PrintWriter(err, true));
    return line.execute(words);
  }

  @Test
  void columnsRowsAndTheRecordAreShown() throws Exception {
    Path file = Files.writeString(directory.resolve("sales 2024.csv"), SALES);
    assertEquals(ExitCode.OK, run("file", "show", file.toString()), err::toString);
    assertEquals(
        """
        COLUMN   TYPE        ROW 1       ROW 2
        Artikel  String      0012        0013
        Stück    Integer     1000        12
        Preis    BigDecimal  1234.50     9.90
        Tag      LocalDate   2024-12-31  2025-01-01

        record Sales2024(
            String artikel,
            Integer stück,
            BigDecimal preis,
            LocalDate tag) {}

        Csv.of(Sales2024.class)
            .spelling(Spelling.standard().decimalComma().days("dd.MM.yyyy"))
        """,
        out.toString());
  }

  @Test
  void aProgramGetsTheSameAlsoOfADirectory() throws Exception {
    Files.createFile(directory.resolve("_SUCCESS"));
    Files.writeString(directory.resolve("part-1.csv"), SALES, Charset.forName("windows-1252"));
    String[] words = {"file", "show", directory.toString(), "--rows=1", "-ojson"};
    assertEquals(ExitCode.FAILED, run(words));
    assertTrue(err.toString().endsWith("specify its encoding\n"), err::toString);
    assertEquals(ExitCode.OK, run("file", "show", "--encoding=windows-1252", "-ojson", words[2]));
    JsonNode json = new ObjectMapper().readTree(out.toString());
    assertEquals("part-1.csv", json.path("file").asText());
    assertEquals("Stück", json.path("columns").path(1).path("name").asText());
    assertEquals("2025-01-01", json.path("rows").path(1).path(3).asText());
  }

  @Test
  void aNumberThatMayMeanAnotherIsNamedAlsoInTheOutputOfASink() throws Exception {
    Path committed = Files.createDirectory(directory.resolve("committed"));
    Files.createFile(committed.resolve("a.csv"));
    Files.writeString(committed.resolve("b.csv"), "origin;miles\nDTW;1.750\nLAS;407\n");
    assertEquals(ExitCode.OK, run("file", "show", directory.toString()), err::toString);
    assertTrue(
        out.toString()
            .endsWith(
                "Csv.of(B.class)\n\nIn column 'miles', 1.750 is read as 1.75, but it may be 1750."
                    + " If points group thousands, use Spelling.decimalComma().\n"),
        out::toString);
  }

  @Test
  void whatIsNotThereIsSaidInALine() {
    assertEquals(ExitCode.FAILED, run("file", "show", "/nowhere/at.all"));
    assertEquals("cairn: there is no file /nowhere/at.all\n", err.toString());
  }
}
