package io.cairn.examples.links;

import io.cairn.api.AsyncCalls;
import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobBuilder;
import io.cairn.api.files.FileSource;
import io.cairn.api.files.TransactionalFileSink;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.concurrent.CompletionStage;

/**
 * An example of asynchronous I/O. The job requests each URL in the file {@code links}, and writes
 * the URL with its HTTP status to the directory {@code output}.
 */
public final class LinkCheck implements Job {

  @Override
  public void define(JobBuilder job, JobArguments arguments) {
    URI links = arguments.location("links");
    URI output = arguments.location("output");
    job.parallelism(2)
        .source("links", 1, FileSource.lines(links))
        .processAsync("statuses", LinkCheck::calls, String.class)
        .sink("results", () -> new TransactionalFileSink<>(output, line -> line));
  }

  private static AsyncCalls<String, String> calls() {
    HttpClient client = HttpClient.newHttpClient();
    return AsyncCalls.one((String link) -> status(client, link))
        .atMost(50)
        .within(Duration.ofSeconds(10))
        .orElse((link, failure) -> link + " " + failure.getClass().getSimpleName());
  }

  private static CompletionStage<String> status(HttpClient client, String link) {
    return client
        .sendAsync(HttpRequest.newBuilder(URI.create(link)).build(), BodyHandlers.discarding())
        .thenApply(answer -> link + " " + answer.statusCode());
  }
}
