package io.cairn.admin;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.cairn.admin.answer.LibraryRef;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The code of a job and its arguments.
 *
 * @param jarSha256 the hash that {@link AdminClient#uploadJar} has returned
 * @param entryClass the class that defines the job. {@link AdminClient#plan} also accepts an empty
 *     string
 * @param pool the pool whose agents load the code. If it is empty, that is the pool of the running
 *     job in its upgrade or check, and otherwise the default pool
 */
public record JobCode(
    String jarSha256,
    String entryClass,
    Map<String, String> arguments,
    List<LibraryRef> libraries,
    String pool) {
  /** Copies the collections. */
  public JobCode {
    arguments = Collections.unmodifiableMap(new LinkedHashMap<>(arguments));
    libraries = List.copyOf(libraries);
  }

  /** Names no pool. */
  public JobCode(
      String jarSha256,
      String entryClass,
      Map<String, String> arguments,
      List<LibraryRef> libraries) {
    this(jarSha256, entryClass, arguments, libraries, "");
  }

  ObjectNode into(ObjectNode body) {
    Calls.putUnlessEmpty(body, "pool", pool);
    Calls.putUnlessEmpty(body.put("jarSha256", jarSha256), "entryClass", entryClass);
    arguments.forEach(body.putObject("arguments")::put);
    return libraries.isEmpty() ? body : into(body, libraries);
  }

  static ObjectNode into(ObjectNode body, List<LibraryRef> libraries) {
    ArrayNode list = body.putArray("libraries");
    libraries.forEach(
        one ->
            Calls.putUnlessEmpty(list.addObject().put("sha256", one.sha256()), "name", one.name()));
    return body;
  }
}
