package io.cairn.formats;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.apache.avro.Schema;

/**
 * Fetches one schema on a thread of its own, for a reader that must not wait. The thread ends with
 * the patience of the client. One thread uses it.
 */
final class SchemaLookup {
  private final int id;
  private final FutureTask<Schema> answer;
  private volatile RegistryException lastError;

  private SchemaLookup(RegistryClient client, int id, RegistryException lastError) {
    this.id = id;
    this.lastError = lastError;
    this.answer = new FutureTask<>(() -> client.schema(id, error -> this.lastError = error));
  }

  /** Asks for the first time. */
  static SchemaLookup start(RegistryClient client, int id) {
    String waiting = client + " has not yet answered the request for schema " + id;
    return start(client, id, RegistryException.passing(waiting, null));
  }

  /** Asks again after this error. */
  static SchemaLookup start(RegistryClient client, int id, RegistryException lastError) {
    SchemaLookup lookup = new SchemaLookup(client, id, lastError);
    Thread thread = new Thread(lookup.answer, "schema-registry");
    thread.setDaemon(true);
    thread.start();
    return lookup;
  }

  int id() {
    return id;
  }

  boolean isDone() {
    return answer.isDone();
  }

  /** Why there is no answer yet. */
  RegistryException lastError() {
    return lastError;
  }

  /** Returns or throws what {@link RegistryClient#schema} did. */
  Schema result() throws IOException {
    try {
      return answer.get();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while asking for schema " + id);
    } catch (ExecutionException e) {
      throw e.getCause() instanceof IOException known
          ? known
          : RegistryException.lasting("schema " + id + " cannot be fetched: " + e.getCause(), e);
    }
  }
}
