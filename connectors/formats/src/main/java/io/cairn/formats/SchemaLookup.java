package io.cairn.formats;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.apache.avro.Schema;

/**
 * Fetches one schema from a schema registry on a background thread, so that the caller does not
 * block. The thread ends when the {@link RegistryClient} has an answer or gives up retrying. Only
 * one thread may call the methods of an instance.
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

  /** Starts the first lookup of a schema. */
  static SchemaLookup start(RegistryClient client, int id) {
    String waiting = client + " has not yet answered the request for schema " + id;
    return start(client, id, RegistryException.transientError(waiting, null));
  }

  /** Starts another lookup after the previous one failed with the given error. */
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

  /** Returns the reason why there is no result yet. */
  RegistryException lastError() {
    return lastError;
  }

  /** Returns the result of {@link RegistryClient#schema}, or throws its exception. */
  Schema result() throws IOException {
    try {
      return answer.get();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while asking for schema " + id);
    } catch (ExecutionException e) {
      throw e.getCause() instanceof IOException known
          ? known
          : RegistryException.permanentError(
              "schema " + id + " cannot be fetched: " + e.getCause(), e);
    }
  }
}
