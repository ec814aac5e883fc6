package io.cairn.cli.checkpoint;

import io.cairn.admin.AdminException;
import io.cairn.admin.JobClient;
import io.cairn.admin.answer.CheckpointHistory;
import io.cairn.admin.answer.CheckpointInfo;
import io.cairn.admin.answer.JobInfo;
import io.cairn.cli.CliException;
import io.cairn.cli.client.AdminOptions;
import io.cairn.cli.client.LeaderFirst;
import io.cairn.cli.output.Format;
import io.cairn.cli.output.OutputOptions;
import io.cairn.cli.terminal.Colours;
import io.cairn.cli.terminal.LiveBlock;
import io.cairn.cli.terminal.Look;
import io.cairn.cli.terminal.Words;
import io.cairn.process.ExitCode;
import io.cairn.process.text.VisibleText;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Polls one checkpoint until it ends, and prints its progress. On a terminal the progress is
 * redrawn in place. Otherwise a line is printed after each change.
 *
 * <p>If no leader responds, polling continues for up to {@link #PATIENCE_MILLIS}.
 */
final class CheckpointWatch {
  private static final long POLL_MILLIS = 400;

  /**
   * If the output goes to a pipe or a file, a line is printed at this interval even if nothing has
   * changed.
   */
  private static final long LINE_MILLIS = 5_000;

  /**
   * How long to keep polling without a response. An election takes less than a second, so a cluster
   * that is unreachable for this long is unlikely to recover soon.
   */
  private static final long PATIENCE_MILLIS = 30_000;

  private final CommandSpec spec;
  private final AdminOptions admin;
  private final OutputOptions output;
  private final LeaderFirst cluster;
  private final String job;
  private final @Nullable LiveBlock block;
  private WatchedCheckpoint progress = WatchedCheckpoint.none(now());
  private String lastPrinted = "";
  private long lastPrintedAt;
  private boolean answered;
  private String trouble = "";
  private long troubleSince;

  CheckpointWatch(CommandSpec spec, AdminOptions admin, String job) {
    this.spec = spec;
    this.admin = admin;
    this.output = admin.output();
    this.cluster = new LeaderFirst(admin.client());
    this.job = AdminOptions.job(job);
    boolean live = Colours.terminal() && !output.format().isForPrograms();
    this.block = live ? new LiveBlock(out(), output.look()) : null;
  }

  /**
   * Watches the checkpoint until it ends, and returns the exit code for its outcome.
   *
   * @throws CliException if no coordinator responds for a long time, or the cluster no longer knows
   *     the checkpoint
   */
  int follow(long id) throws InterruptedException {
    while (!progress.hasEnded()) {
      CheckpointInfo answer = ask(client -> client.checkpoint(id));
      if (answer != null) {
        progress = progress.next(answer, now());
      }
      print(answer != null);
      if (!progress.hasEnded()) {
        Thread.sleep(POLL_MILLIS);
      }
    }
    if (!output.format().isForPrograms()) {
      output.print(out(), List.of(WatchLines.end(job, progress)));
    }
    return progress.hasSucceeded() ? ExitCode.OK : ExitCode.FAILED;
  }

  /**
   * Returns the id of the oldest checkpoint in progress. If there is none, waits for the next
   * checkpoint and returns its id. That checkpoint may already have ended by the time this method
   * sees it.
   *
   * @throws CliException if no checkpoint begins within {@code seconds}
   */
  long awaitOne(int seconds) throws InterruptedException {
    long deadline = now() + seconds * 1_000L;
    NextCheckpoint next = NextCheckpoint.UNSEEN;
    while (true) {
      CheckpointHistory list = ask(client -> client.checkpoints(NextCheckpoint.ROWS));
      OptionalLong id = list == null ? OptionalLong.empty() : next.in(list);
      if (id.isPresent()) {
        return id.getAsLong();
      }
      if (now() >= deadline) {
        throw new CliException(
            ExitCode.FAILED, "no checkpoint of " + job + " has begun within " + seconds + " s");
      }
      if (list != null) {
        if (next.equals(NextCheckpoint.UNSEEN)) {
          sayThatItWaits(seconds);
        }
        next = next.after(list);
      }
      Thread.sleep(POLL_MILLIS);
    }
  }

  private void sayThatItWaits(int seconds) throws InterruptedException {
    JobInfo now = ask(JobClient::info);
    String how =
        now == null
            ? ""
            : " (the job is "
                + now.state()
                + ", periodic checkpoints are "
                + now.checkpointing()
                + ")";
    String line = "no checkpoint of " + job + " is in progress" + how + "; waiting " + seconds;
    spec.commandLine().getErr().println(line + " s for the next one");
  }

  private <T> @Nullable T ask(AdminOptions.Call<JobClient, T> request) throws InterruptedException {
    try {
      T answer = cluster.ask(client -> request.with(client.job(job)));
      trouble = "";
      answered = true;
      return answer;
    } catch (AdminException e) {
      boolean first = trouble.isEmpty();
      troubleSince = first ? now() : troubleSince;
      trouble = String.valueOf(e.getMessage());
      if (e.isRefusal() || !answered || now() - troubleSince > PATIENCE_MILLIS) {
        throw AdminOptions.failed(e);
      }
      return null;
    }
  }

  private void print(boolean answered) {
    if (block != null) {
      Look look = output.look();
      List<String> lines = new ArrayList<>(WatchLines.screen(job, progress, look));
      if (!answered) {
        String since = Words.span(now() - troubleSince);
        // The error comes first, so that it is not lost if the screen is full.
        lines.add(0, "!! no answer for " + since + ", asking again: " + trouble);
      }
      block.draw(lines);
      return;
    }
    CheckpointInfo c = progress.checkpoint();
    String state = answered ? c.state() + c.acks() + "," + c.local() : trouble;
    if (state.equals(lastPrinted) && now() - lastPrintedAt < LINE_MILLIS) {
      return;
    }
    lastPrinted = state;
    lastPrintedAt = now();
    if (!answered) {
      spec.commandLine().getErr().println("cairn: asking again: " + trouble);
    } else if (output.format() == Format.JSON) {
      out().print(VisibleText.json(admin.json(c).toString()) + "\n");
    } else if (output.format() == Format.YAML) {
      out().println("---");
      admin.show(spec, c, (tree, look) -> List.of());
    } else {
      out().println(WatchLines.line(progress));
    }
    out().flush();
  }

  private PrintWriter out() {
    return spec.commandLine().getOut();
  }

  private static long now() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
  }
}
