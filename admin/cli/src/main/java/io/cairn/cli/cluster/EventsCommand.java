package io.cairn.cli.cluster;

import io.cairn.admin.AdminClient;
import io.cairn.admin.AdminException;
import io.cairn.admin.TimelineFilter;
import io.cairn.admin.answer.TimelineInfo;
import io.cairn.cli.CliException;
import io.cairn.cli.client.AdminOptions;
import io.cairn.cli.output.Format;
import io.cairn.process.ExitCode;
import io.cairn.process.text.VisibleText;
import java.io.PrintWriter;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Implements {@code cairn events}, which prints the cluster's timeline. */
@Command(
    name = "events",
    description = {
      "Show what has happened: leaders, restarts, commands, alarms.",
      "",
      "A TIME is a span such as 90m or 2d, a time of day such as 02:30, today, yesterday, or a"
          + " date with an optional time and offset. With --follow, -o json prints one event on"
          + " each line."
    },
    footer = {
      "",
      "Examples:",
      "  cairn events --since 12h",
      "  cairn events --job word-count --since 02:00 --until 02:10"
    },
    mixinStandardHelpOptions = true)
public final class EventsCommand implements Callable<Integer> {
  private static final int MOST = 5_000;

  @Mixin private AdminOptions admin = new AdminOptions();
  @Spec private CommandSpec spec = CommandSpec.create();

  @Option(
      names = "--job",
      paramLabel = "JOB",
      description = "Only the events of this job, by name or id.")
  private String job = "";

  @Option(
      names = "--member",
      paramLabel = "ID",
      description = "Only the events of this coordinator or agent.")
  private String member = "";

  @Option(
      names = "--kind",
      paramLabel = "KIND",
      split = ",",
      description =
          "Only these kinds: leader, member, agent, exclusion, job, restart, upgrade, rescale,"
              + " command, alarm, checkpoint.")
  private List<String> kinds = new ArrayList<>();

  @Option(names = "--since", paramLabel = "TIME", description = "Only events from this time on.")
  private @Nullable String since;

  @Option(names = "--until", paramLabel = "TIME", description = "Only events up to this time.")
  private @Nullable String until;

  @Option(
      names = "--limit",
      paramLabel = "N",
      description = "The maximum number of events (default 100, or 5000 with --since).")
  private @Nullable Integer limit;

  @Option(
      names = {"-f", "--follow"},
      description = "Keep printing new events until interrupted.")
  private boolean follow;

  private final EventLines lines = new EventLines(ZoneId.systemDefault());

  @Override
  public Integer call() throws InterruptedException {
    TimelineFilter filter = filter(ZonedDateTime.now(ZoneId.systemDefault()));
    int wanted = limit != null ? Math.max(0, limit) : since == null ? 100 : MOST;
    TimelineInfo answer = admin.ask(client -> client.timeline(filter.withLimit(wanted)));
    if (follow) {
      follow(admin.client(), filter.withLimit(MOST), answer);
      return ExitCode.OK;
    }
    admin.show(
        spec,
        answer,
        shown ->
            shown.events().isEmpty() && shown.omitted() == 0
                ? List.of(nothing(shown))
                : lines.of(shown));
    return ExitCode.OK;
  }

  private static String nothing(TimelineInfo answer) {
    return answer.sequence() == 0
        ? "the timeline begins when the cluster has reached format level 14"
        : "no event matches";
  }

  private TimelineFilter filter(ZonedDateTime now) {
    TimelineFilter filter = TimelineFilter.ALL.withJob(job).withMember(member).withKinds(kinds);
    Instant from = since == null ? Instant.EPOCH : PastTime.parse("--since", since, now);
    if (until == null) {
      return filter.since(from);
    }
    // After a beginning, a time of day means its next occurrence.
    boolean next = since != null && PastTime.isTimeOfDay(until);
    Instant to =
        PastTime.parse("--until", until, next ? from.atZone(now.getZone()).plusDays(1) : now);
    if (to.isBefore(from)) {
      throw new CliException(ExitCode.USAGE, "--until is before --since; exchange the two times");
    }
    return filter.since(from).until(to);
  }

  /** Goes on through an outage, because the timeline tells of it afterwards. */
  private void follow(AdminClient client, TimelineFilter filter, TimelineInfo first)
      throws InterruptedException {
    TimelineInfo last = first;
    boolean warned = false;
    print(first);
    while (!spec.commandLine().getOut().checkError()) {
      TimeUnit.SECONDS.sleep(1);
      try {
        last = client.timeline(filter.after(last.sequence()));
        warned = false;
        print(last);
      } catch (AdminException e) {
        if (e.isForbidden()) {
          throw AdminOptions.failed(e);
        }
        AdminOptions.warn(spec, warned ? List.of() : List.of(e.getMessage() + "; still trying"));
        warned = true;
      }
    }
  }

  private void print(TimelineInfo answer) {
    PrintWriter out = spec.commandLine().getOut();
    Format format = admin.output().format();
    if (!format.isForPrograms()) {
      admin.output().print(out, lines.of(answer));
      return;
    }
    for (TimelineInfo.Entry event : answer.events()) {
      out.print(
          (format == Format.YAML ? "--- " : "")
              + VisibleText.json(admin.json(event).toString())
              + "\n");
    }
    out.flush();
  }
}
