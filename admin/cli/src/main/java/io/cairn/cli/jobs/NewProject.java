package io.cairn.cli.jobs;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/**
 * Writes the Maven project that {@code cairn job new} creates. The files come from the templates in
 * {@code /io/cairn/cli/project}.
 *
 * @param name the project's name, from which the name of the job's class is derived; for example,
 *     {@code word-count} becomes {@code WordCount}
 * @param version the version of Cairn that the project depends on
 * @param repository the local Maven repository with Cairn's artifacts. An installation of Cairn has
 *     this directory, but a source checkout does not.
 */
record NewProject(String name, String packageName, String version, Path repository) {
  private static final String TEMPLATES = "/io/cairn/cli/project/";

  /** Matches the escaped bytes of characters outside ASCII. */
  private static final Pattern ESCAPED_LETTERS = Pattern.compile("(?:%[89A-F][0-9A-F])+");

  /** Writes the project into a directory that does not exist yet. */
  void write(Path directory) throws IOException {
    Path sources = Path.of(packageName.replace('.', '/'));
    Path main = directory.resolve("src/main/java").resolve(sources);
    Path test = directory.resolve("src/test/java").resolve(sources);
    Files.createDirectories(main);
    Files.createDirectories(test);
    file("pom.xml", directory.resolve("pom.xml"));
    file("README.md", directory.resolve("README.md"));
    file("gitignore.txt", directory.resolve(".gitignore"));
    Files.createDirectories(directory.resolve(".mvn"));
    file("maven.config", directory.resolve(".mvn/maven.config"));
    file("Job.txt", main.resolve(className() + ".java"));
    file("JobTest.txt", test.resolve(className() + "Test.java"));
    file("RunHere.txt", test.resolve("RunHere.java"));
  }

  String className() {
    StringBuilder text = new StringBuilder();
    for (String word : name.split("-", -1)) {
      text.append(Character.toUpperCase(word.charAt(0))).append(word, 1, word.length());
    }
    return text.toString();
  }

  /** Maven takes each escaped byte for a character, so letters outside ASCII stay unescaped. */
  static String forPom(URI directory) {
    return ESCAPED_LETTERS
        .matcher(directory.toString())
        .replaceAll(letters -> URLDecoder.decode(letters.group(), UTF_8))
        .replace("&", "&amp;");
  }

  private void file(String template, Path target) throws IOException {
    try (InputStream in = NewProject.class.getResourceAsStream(TEMPLATES + template)) {
      if (in == null) {
        throw new FileNotFoundException(
            "this Cairn installation lacks the template " + TEMPLATES + template);
      }
      String text =
          new String(in.readAllBytes(), UTF_8)
              .replace("@name@", name)
              .replace("@package@", packageName)
              .replace("@class@", className())
              .replace("@version@", version)
              .replace("@repository@", forPom(repository.toUri()));
      Files.writeString(target, text, UTF_8);
    }
  }
}
