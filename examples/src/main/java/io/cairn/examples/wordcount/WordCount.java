package io.cairn.examples.wordcount;

import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobBuilder;
import io.cairn.api.KeyedContext;
import io.cairn.api.KeyedOperator;
import io.cairn.api.Keys;
import io.cairn.api.Output;
import io.cairn.api.ValueState;
import io.cairn.api.files.FileSource;
import io.cairn.api.files.TransactionalFileSink;
import java.net.URI;
import java.util.Locale;

/** Counts the words of a text file, and writes a line for each word when the input has ended. */
public final class WordCount implements Job {

  @Override
  public void define(JobBuilder job, JobArguments arguments) {
    URI input = arguments.location("input");
    URI output = arguments.location("output");
    job.parallelism(2)
        .source("lines", FileSource.lines(input))
        .flatMap(WordCount::split, String.class)
        .keyBy(word -> word, String.class)
        .process("counts", Count::new, String.class)
        .sink("results", () -> new TransactionalFileSink<>(output, line -> line));
  }

  static void split(String line, Output<String> out) throws Exception {
    for (String word : line.toLowerCase(Locale.ROOT).split("[^\\p{L}\\p{N}]+", -1)) {
      if (!word.isEmpty()) {
        out.emit(word);
      }
    }
  }

  /** Keeps a count for each word. The counts are in each checkpoint, and survive a failure. */
  static final class Count implements KeyedOperator<String, String, String> {
    @SuppressWarnings("NullAway.Init") // open sets it before any other call
    private ValueState<Long> count;

    @Override
    public void open(KeyedContext context) {
      count = context.value("count", Long.class);
    }

    @Override
    public void process(String word, String record, Output<String> out) throws Exception {
      count.put(count.getOr(0L) + 1);
    }

    @Override
    public void endOfInput(Keys<String> words, Output<String> out) throws Exception {
      words.forEach("count", word -> out.emit(word + " " + count.getOr(0L)));
    }
  }
}
