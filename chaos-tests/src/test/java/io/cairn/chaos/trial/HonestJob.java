package io.cairn.chaos.trial;

import io.cairn.api.Aggregates;
import io.cairn.api.AsyncCalls;
import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobBuilder;
import io.cairn.api.KeyedContext;
import io.cairn.api.KeyedOperator;
import io.cairn.api.Keys;
import io.cairn.api.ListState;
import io.cairn.api.Output;
import io.cairn.api.Serializers;
import io.cairn.api.SideOutput;
import io.cairn.api.Stream;
import io.cairn.api.Timer;
import io.cairn.api.Windows;
import io.cairn.api.files.TransactionalFileSink;
import io.cairn.api.generator.GeneratorSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Ten jobs that keep the rules, made of all that the API has; the argument {@code shape} says
 * which.
 */
public final class HonestJob implements Job {
  private static final int RECORDS = 400;
  private static final SideOutput<Long> ODD = new SideOutput<>("odd", Serializers.longs());
  private static final SideOutput<Long> LATE = new SideOutput<>("late", Serializers.longs());

  private static Stream<Long> numbers(JobBuilder job, String id, int parallelism) {
    return job.source(
        id,
        parallelism,
        () -> new GeneratorSource<Long>(number -> number, RECORDS, 0),
        Serializers.longs());
  }

  /** Each begins with numbers and ends with lines. */
  enum PartitionShape {
    NOTHING_BUT_A_SINK {
      @Override
      Stream<String> of(JobBuilder job) {
        return job.source(
            "texts",
            2,
            () -> new GeneratorSource<>(n -> "line " + n, RECORDS, 0),
            Serializers.string());
      }
    },
    SIDE_OUTPUT {
      @Override
      Stream<String> of(JobBuilder job) {
        Stream<String> even =
            numbers(job, "numbers", 2)
                .process(
                    "even",
                    2,
                    () ->
                        (number, out) -> {
                          if (number % 2 == 0) {
                            out.emit("even " + number);
                          } else {
                            out.emit(ODD, number);
                          }
                        },
                    Serializers.string());
        return even.union(
            even.side(ODD).process("odd", 1, () -> HonestJob::shown, Serializers.string()));
      }
    },
    LISTS_OF_TWO_SOURCES {
      @Override
      Stream<String> of(JobBuilder job) {
        return numbers(job, "some", 1)
            .union(numbers(job, "others", 2))
            .keyBy(number -> number % 7, Serializers.longs())
            .process("lists", 2, Lists::new, Serializers.string());
      }
    },
    CALLS_IN_ORDER {
      @Override
      Stream<String> of(JobBuilder job) {
        return numbers(job, "numbers", 1)
            .processAsync(
                "calls",
                2,
                () -> AsyncCalls.one(HonestJob::answer).inOrder(),
                Serializers.string());
      }
    },
    CALLS_IN_ANY_ORDER {
      @Override
      Stream<String> of(JobBuilder job) {
        return numbers(job, "numbers", 2)
            .processAsync(
                "calls", 1, () -> AsyncCalls.one(HonestJob::answer), Serializers.string());
      }
    },
    WINDOWS {
      @Override
      Stream<String> of(JobBuilder job) {
        return windowed(job, Windows.sliding(Duration.ofMillis(30), Duration.ofMillis(10)));
      }
    },
    SESSIONS {
      @Override
      Stream<String> of(JobBuilder job) {
        return windowed(job, Windows.session(Duration.ofMillis(5)));
      }
    },
    LATE_RECORDS {
      @Override
      Stream<String> of(JobBuilder job) {
        Stream<String> counts =
            numbers(job, "numbers", 1)
                .withWatermarksMillis(number -> number, Duration.ofMillis(RECORDS))
                .keyBy(number -> number % 3, Serializers.longs())
                .window(Windows.tumbling(Duration.ofMillis(50)))
                .lateTo(LATE)
                .aggregate(
                    "counts",
                    2,
                    Aggregates.sum(number -> number),
                    (key, window, sum) -> key + " " + window.start() + " " + sum,
                    Serializers.string());
        return counts.union(
            counts.side(LATE).process("late", 1, () -> HonestJob::shown, Serializers.string()));
      }
    },
    TIMERS {
      @Override
      Stream<String> of(JobBuilder job) {
        return numbers(job, "numbers", 2)
            .withWatermarksMillis(number -> number, Duration.ofMillis(10))
            .keyBy(number -> number % 11, Serializers.longs())
            .process("alarms", 2, Alarms::new, Serializers.string());
      }
    },
    THREADS_OF_THEIR_OWN {
      @Override
      Stream<String> of(JobBuilder job) {
        return numbers(job, "numbers", 1)
            .separateThread()
            .process("doubled", 3, () -> HonestJob::twice, Serializers.longs())
            .separateThread()
            .process("shown", 1, () -> HonestJob::shown, Serializers.string());
      }
    };

    abstract Stream<String> of(JobBuilder job);
  }

  private static Stream<String> windowed(JobBuilder job, Windows windows) {
    return numbers(job, "numbers", 2)
        .withWatermarksMillis(number -> number / 20 * 20 + number % 4, Duration.ofMillis(20))
        .keyBy(number -> number % 5, Serializers.longs())
        .window(windows)
        .aggregate(
            "counts",
            2,
            Aggregates.count(),
            (key, window, count) -> key + " " + window + " " + count,
            Serializers.string());
  }

  private static void shown(Long number, Output<String> out) throws Exception {
    out.emit("number " + number);
  }

  private static void twice(Long number, Output<Long> out) throws Exception {
    out.emit(number);
    out.emit(-number);
  }

  /** After a moment, as a service would. */
  private static CompletableFuture<String> answer(Long number) {
    return CompletableFuture.supplyAsync(
        () -> "answer " + number,
        CompletableFuture.delayedExecutor(number % 3, TimeUnit.MILLISECONDS));
  }

  /** Tells at the end what a key has seen, sorted: two sources come in any order. */
  private static final class Lists implements KeyedOperator<Long, Long, String> {
    private ListState<Long> seen;

    @Override
    public void open(KeyedContext context) {
      seen = context.list("seen", Serializers.longs());
    }

    @Override
    public void process(Long key, Long number, Output<String> out) {
      seen.add(number);
    }

    @Override
    public void endOfInput(Keys<Long> keys, Output<String> out) throws Exception {
      keys.forEach(
          "seen",
          key -> {
            List<Long> all = new ArrayList<>();
            seen.get().forEach(all::add);
            all.sort(null);
            out.emit(key + " " + all);
          });
    }
  }

  /** A key is told once, when there has been no number of it for 100. */
  private static final class Alarms implements KeyedOperator<Long, Long, String> {
    private Timer alarm;

    @Override
    public void open(KeyedContext context) {
      alarm = context.eventTimer("alarm");
    }

    @Override
    public void process(Long key, Long number, Output<String> out) {
      alarm.set(Math.max(number + 100, alarm.atMillis().orElse(Long.MIN_VALUE)));
    }

    @Override
    public void onTimer(Long key, String timer, long atMillis, Output<String> out)
        throws Exception {
      out.emit("key " + key);
    }
  }

  @Override
  public void define(JobBuilder job, JobArguments arguments) {
    PartitionShape.valueOf(arguments.text("shape"))
        .of(job)
        .sink(
            "lines",
            2,
            () -> new TransactionalFileSink<>(arguments.location("output"), line -> line));
  }
}
