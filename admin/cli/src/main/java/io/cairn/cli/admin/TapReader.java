package io.cairn.cli.admin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.cairn.admin.AdminClient;
import io.cairn.admin.AdminException;
import io.cairn.cli.CliException;
import io.cairn.process.ExitCode;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Opens a tap and reads it. A tap is lost with its leader, so this class then opens another one for
 * the remaining time and records. Any thread may call {@link #close}; the other methods belong to
 * one thread.
 */
final class TapReader {
  /** Agents send their samples with their heartbeats, which come about this often. */
  private static final long PAUSE_MILLIS = 500;

  /** How long a cluster may be without a leader before the command gives up. */
  private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(20);

  private static final Duration CLOSE_WITHIN = Duration.ofSeconds(1);

  private final AdminClient client;
  private final ObjectNode request;
  private String job;

  /** The path of the open tap, or empty if there is none. */
  private volatile String path = "";

  private boolean begun;
  private long begunNanos;
  private long answeredNanos;
  private long after;
  private int records;

  /**
   * Creates a reader that has not opened its tap yet.
   *
   * @param job the job's path in the API
   * @param request the body that opens the tap
   */
  TapReader(AdminClient client, String job, ObjectNode request) {
    this.client = client;
    this.job = job;
    this.request = request;
  }

  /** Returns the number of records that have been read. */
  int records() {
    return records;
  }

  /** Waits a moment, and returns the next answer of the tap. It may have no entries. */
  JsonNode next() throws InterruptedException {
    if (!begun) {
      openFirst();
    }
    TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
    try {
      JsonNode page = path.isEmpty() ? reopen() : read();
      answeredNanos = System.nanoTime();
      return page;
    } catch (AdminException e) {
      if (e.isNotFound() && !path.isEmpty()) {
        path = "";
      } else if (e.isRefusal() || System.nanoTime() - answeredNanos > PATIENCE_NANOS) {
        throw e;
      }
      return JsonNodeFactory.instance.objectNode();
    }
  }

  /** Ends the tap. If that fails, the leader ends it because nobody reads it. */
  void close() {
    String open = path;
    path = "";
    try {
      if (!open.isEmpty()) {
        var unused = client.within(CLOSE_WITHIN).post(open + "/close", RequestBodies.byPerson());
      }
    } catch (AdminException e) {
      // The tap ends by itself within seconds.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void openFirst() throws InterruptedException {
    try {
      open(request);
    } catch (AdminException e) {
      if (e.isUnknownPath()) {
        throw new CliException(
            ExitCode.FAILED, "the coordinators' release has no taps; upgrade them first", e);
      }
      throw e;
    }
    begun = true;
    begunNanos = System.nanoTime();
    answeredNanos = begunNanos;
  }

  private void open(ObjectNode body) throws InterruptedException {
    JsonNode opened = client.post(job + "/taps", body);
    // The id keeps the tap on this job, even if another job takes its name.
    job = AdminOptions.job("id:" + opened.path("jobId").asLong());
    path = job + "/taps/" + AdminOptions.segment("tap", opened.path("tap").asText());
    after = 0;
  }

  private JsonNode read() throws InterruptedException {
    JsonNode page = client.post(path + "/read", RequestBodies.byPerson().put("after", after));
    after = page.path("next").asLong();
    for (JsonNode entry : page.path("entries")) {
      records += entry.has("task") ? 1 : 0;
    }
    return page;
  }

  private JsonNode reopen() throws InterruptedException {
    ObjectNode page = JsonNodeFactory.instance.objectNode();
    long leftMillis =
        request.path("forMillis").asLong()
            - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begunNanos);
    if (leftMillis <= 0) {
      return page.put("ended", "TIME").put("reason", "the tap's time is up");
    }
    ObjectNode rest = request.deepCopy().put("forMillis", leftMillis);
    if (request.has("limit")) {
      rest.put("limit", request.path("limit").asInt() - records);
    }
    open(rest.setAll(RequestBodies.plain()));
    page.putArray("entries")
        .addObject()
        .put("notice", "the tap was lost, as happens when the leader changes; a new one goes on");
    return page;
  }
}
