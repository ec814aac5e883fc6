package io.cairn.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * No class outside the client reads an answer of the HTTP API by field name, because a misspelled
 * or renamed field would silently read as 0. This test reads the sources, so that it also covers
 * the tests of all modules, and the modules that the default build leaves out.
 *
 * <p>A class breaks the rule if it sends an untyped request. It also breaks the rule if it has a
 * way to the API, and reads a JSON field whose name occurs in an answer.
 */
@Tag("slow")
class TypedAnswersTest {
  private static final Path ROOT = Path.of("..");
  private static final String CLI_TESTS = "admin/cli/src/test/java/io/cairn/cli/";
  private static final String RECORDS = "libraries/admin-api/src/main/java/io/cairn/admin/answer/";

  /** The beginnings of the paths to which the rule does not apply, each with the reason. */
  private static final Map<String, String> EXEMPT =
      Map.ofEntries(
          Map.entry("libraries/admin-api/", "the client"),
          Map.entry(
              "raft-coordinator/src/test/java/io/cairn/coordinator/admin/",
              "the tests of the API's own format"),
          Map.entry(
              "chaos-tests/src/test/java/io/cairn/architecture/TypedAnswersTest",
              "the planted mistakes below"),
          Map.entry(
              CLI_TESTS + "DescribedApi", "the server that is made from the API's description"),
          Map.entry(
              "chaos-tests/src/test/java/io/cairn/chaos/OlderStateIT",
              "the reader of the output of 'cairn state'"),
          Map.entry(CLI_TESTS + "changes/SubmitLibrariesTest", "the test of a request's format"),
          Map.entry(
              CLI_TESTS + "status/StatusCommandTest",
              "the test of the format of 'cairn status -o json'"),
          Map.entry(
              "raft-coordinator/src/main/java/io/cairn/coordinator/admin/JoinRoute",
              "the reader of a request"));

  private static final Pattern UNTYPED = Pattern.compile("(?:\\.|::)raw(?:Get|Post)\\b");
  private static final Pattern REACHES_API =
      Pattern.compile(
          "io\\.cairn\\.admin\\.|api/v1|\\.admin\\(\\)"
              + "|\\b(?:AdminOptions|AdminFixture|JobHandle|PeerClient)\\b");
  private static final Pattern HAS_TREES =
      Pattern.compile("\\b(?:JsonNode|ObjectNode|readTree)\\b|(?:Answers\\.parse|\\.json)\\(");
  private static final Pattern READS =
      Pattern.compile(
          "\\.(?:path|get|at|has|hasNonNull|required|requiredAt|find[A-Z]\\w*)\\(\\s*\"/?(\\w+)");

  private static final SortedMap<String, String> SOURCES = new TreeMap<>();
  private static final Set<String> FIELDS = new HashSet<>();

  @BeforeAll
  static void readTheSourcesAndTheFields() throws Exception {
    Files.walkFileTree(
        ROOT,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
            return directory.endsWith("target") || directory.endsWith(".git")
                ? FileVisitResult.SKIP_SUBTREE
                : FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes)
              throws IOException {
            if (file.toString().endsWith(".java")) {
              SOURCES.put(ROOT.relativize(file).toString(), Files.readString(file));
            }
            return FileVisitResult.CONTINUE;
          }
        });
    for (String file : SOURCES.keySet()) {
      if (file.startsWith(RECORDS) && !file.endsWith("package-info.java")) {
        addFields(
            Class.forName(
                "io.cairn.admin.answer." + file.substring(RECORDS.length()).replace(".java", "")));
      }
    }
  }

  private static void addFields(Class<?> type) {
    if (type.isRecord()) {
      Stream.of(type.getRecordComponents()).map(RecordComponent::getName).forEach(FIELDS::add);
    }
    Stream.of(type.getDeclaredClasses()).forEach(TypedAnswersTest::addFields);
  }

  /** Returns the places at which a source file breaks the rule. */
  private static List<String> mistakes(String source) {
    List<String> found = new ArrayList<>();
    UNTYPED.matcher(source).results().forEach(call -> found.add(call.group()));
    if (REACHES_API.matcher(source).find() && HAS_TREES.matcher(source).find()) {
      READS
          .matcher(source)
          .results()
          .map(read -> read.group(1))
          .filter(FIELDS::contains)
          .distinct()
          .forEach(found::add);
    }
    return found;
  }

  @Test
  void onlyTheClientReadsAnAnswerByFieldName() {
    Map<String, List<String>> found = new TreeMap<>();
    SOURCES.forEach(
        (file, source) -> {
          if (EXEMPT.keySet().stream().noneMatch(file::startsWith) && !mistakes(source).isEmpty()) {
            found.put(file, mistakes(source));
          }
        });
    assertEquals(
        Map.of(),
        found,
        "Way out: use a method of AdminClient, or Answers.read with a record;"
            + " or, if this JSON is not an answer of the API, read it in a class of its own");
  }

  @Test
  void everyExemptionIsStillNeeded() {
    EXEMPT.forEach(
        (path, reason) ->
            assertTrue(
                SOURCES.entrySet().stream()
                    .anyMatch(
                        file ->
                            file.getKey().startsWith(path) && !mistakes(file.getValue()).isEmpty()),
                () -> "remove the exemption of " + reason));
  }

  @Test
  void mistakesThatArePlantedInARealCommandAreFound() {
    String command =
        SOURCES.entrySet().stream()
            .filter(file -> file.getKey().endsWith("/HealthCommand.java"))
            .findFirst()
            .orElseThrow()
            .getValue();

    assertEquals(List.of(), mistakes(command));
    assertEquals(List.of(".rawGet"), mistakes(command + "client.rawGet(path);"));
    assertEquals(List.of("verdict"), mistakes(command + "admin.json(answer).path(\"verdict\");"));
    assertEquals(
        List.of("churn"), mistakes(command + "mapper.readTree(body).at(\"/churn/what\");"));
  }
}
