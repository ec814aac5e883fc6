package io.cairn.chaos.faults.servers;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.cairn.chaos.faults.servers.FaultyServer.Result;
import java.io.UncheckedIOException;

/** Parses results and dead letters from JSON, independently of Cairn's own record mapping. */
final class ResultJson {
  private static final ObjectMapper JSON = new ObjectMapper();

  private ResultJson() {}

  static JsonNode parse(String text) {
    try {
      return JSON.readTree(text);
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }

  static Result result(String text) {
    JsonNode json = parse(text);
    return new Result(
        json.required("item").asText(),
        json.required("start").asLong(),
        json.required("events").asLong(),
        json.required("total").asLong());
  }
}
