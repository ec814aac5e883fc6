package io.cairn.cli.admin;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.UUID;

/**
 * Creates the JSON bodies of POST requests. Each body has a new request id, which lets the cluster
 * execute the request exactly once.
 */
public final class RequestBodies {
  private RequestBodies() {}

  /** Returns a body that contains only a request id. */
  public static ObjectNode plain() {
    return JsonNodeFactory.instance.objectNode().put("requestId", UUID.randomUUID().toString());
  }

  /**
   * Returns a body with a request id and the name of this process's user. The cluster does not
   * verify that name.
   */
  public static ObjectNode byPerson() {
    return plain().put("who", System.getProperty("user.name", "unknown"));
  }
}
