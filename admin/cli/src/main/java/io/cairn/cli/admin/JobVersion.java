package io.cairn.cli.admin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * One version of a job: its code and its arguments. A job gets another version only by an upgrade.
 *
 * @param libraries the libraries as the HTTP API lists them, each with its hash and its name
 */
record JobVersion(
    String jarSha256, String entryClass, JsonNode libraries, SortedMap<String, String> arguments) {
  /** A hash is shown with this many digits. */
  private static final int SHOWN_DIGITS = 12;

  /** Reads the response of {@code GET jobs/JOB/definition}. */
  static JobVersion of(JsonNode definition) {
    SortedMap<String, String> arguments = new TreeMap<>();
    definition
        .path("arguments")
        .properties()
        .forEach(argument -> arguments.put(argument.getKey(), argument.getValue().asText()));
    return new JobVersion(
        definition.path("jarSha256").asText(),
        definition.path("entryClass").asText(),
        definition.path("libraries"),
        arguments);
  }

  /** Returns a copy in which one argument has this value. */
  JobVersion with(String argument, String value) {
    SortedMap<String, String> changed = new TreeMap<>(arguments);
    changed.put(argument, value);
    return new JobVersion(jarSha256, entryClass, libraries, changed);
  }

  /** Adds this version to the body of a request, and returns that body. */
  ObjectNode into(ObjectNode body) {
    body.put("jarSha256", jarSha256).put("entryClass", entryClass);
    arguments.forEach(body.putObject("arguments")::put);
    if (!libraries.isEmpty()) {
      body.set("libraries", libraries);
    }
    return body;
  }

  /**
   * Returns how this version differs from an older one. The argument {@code parallelism} does not
   * count, because a rescale changes the parallelism without an upgrade.
   */
  List<Difference> since(JobVersion old) {
    List<Difference> all = new ArrayList<>();
    if (!jarSha256.equals(old.jarSha256)) {
      all.add(new Difference("jar", "", shown(old.jarSha256), shown(jarSha256)));
    }
    all.add(new Difference("class", "", old.entryClass, entryClass));
    if (!libraries.findValuesAsText("sha256").equals(old.libraries.findValuesAsText("sha256"))) {
      all.add(new Difference("libraries", "", old.librariesBeside(this), librariesBeside(old)));
    }
    TreeSet<String> names = new TreeSet<>(arguments.keySet());
    names.addAll(old.arguments.keySet());
    names.remove(WantedJob.PARALLELISM);
    for (String name : names) {
      all.add(new Difference("argument", name, old.arguments.get(name), arguments.get(name)));
    }
    all.removeIf(Difference::isEmpty);
    return all;
  }

  /** Names the libraries that the other version does not have at the same place. */
  private String librariesBeside(JobVersion other) {
    List<String> names = new ArrayList<>();
    for (int i = 0; i < libraries.size(); i++) {
      JsonNode hash = libraries.path(i).path("sha256");
      if (!hash.equals(other.libraries.path(i).path("sha256"))) {
        names.add(libraries.path(i).path("name").asText() + " (" + shown(hash.asText()) + ")");
      }
    }
    return names.isEmpty() ? "(none)" : String.join(", ", names);
  }

  private static String shown(String sha256) {
    return sha256.substring(0, Math.min(SHOWN_DIGITS, sha256.length()));
  }
}
