package io.cairn.admin;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.cairn.admin.answer.GraphInfo;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * A job to submit or to check, or the new version of a job.
 *
 * @param graph the graph that the code defines, which {@link AdminClient#plan} returns
 * @param settings the settings by their names in the manual. The cluster has a default for each
 */
public record JobRequest(
    String name, JobCode code, GraphInfo graph, Map<String, Long> settings, Restore restore) {
  private static final ObjectMapper JSON = new ObjectMapper();

  /** Copies the map. */
  public JobRequest {
    settings = Collections.unmodifiableMap(new TreeMap<>(settings));
  }

  /** Returns the body of {@code POST /jobs}, without a request id. */
  public String toJson() {
    return into(JSON.createObjectNode()).toString();
  }

  ObjectNode into(ObjectNode body) {
    code.into(body.put("name", name)).set("graph", JSON.valueToTree(graph));
    settings.forEach(body.putObject("policy")::put);
    restore.into(body.putObject("restore"));
    return body;
  }
}
