package io.cairn.cli.cluster;

import io.cairn.admin.AdminClient;
import io.cairn.admin.AdminException;
import io.cairn.admin.answer.Accepted;
import io.cairn.admin.answer.MemberHealth;
import io.cairn.cli.CliException;
import io.cairn.cli.client.AdminOptions;
import io.cairn.process.ExitCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Asks the cluster to add, remove or replace a coordinator, and waits until that change is done. A
 * change takes time, because a new coordinator must first copy the Raft log.
 *
 * <p>The cluster continues the change even if this command ends. If any steps remain, the user can
 * complete them by repeating the command. So after a timeout or an interrupt, this class reports
 * how far the change has got. Only one thread may use an instance.
 *
 * @param removed the id of the coordinator to remove, or an empty string if there is none
 * @param added the id of the coordinator to add, or an empty string if there is none
 */
record MemberChangeWatch(CommandSpec spec, AdminOptions admin, String removed, String added) {

  private static final String AGAIN =
      "repeat the command to complete the remaining steps; 'cairn member list' shows the progress";

  /**
   * How long requests are retried while there is no leader. The user may be repeating a change that
   * was interrupted by the loss of the leader, so an election may still be in progress.
   */
  private static final long ELECTION_MILLIS = 15_000;

  /** The pause before a request is repeated after an error. */
  private static final long PAUSE_MILLIS = 200;

  /**
   * Repeats the request until the change is done.
   *
   * @throws CliException if the change is refused, or is not done in time
   */
  Accepted.Membership await(
      AdminOptions.Call<AdminClient, Accepted.Membership> request, int seconds)
      throws InterruptedException {
    Thread hook = new Thread(this::interrupted, "member-change-interrupted");
    Runtime.getRuntime().addShutdownHook(hook);
    try {
      return follow(request, System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds), seconds);
    } finally {
      try {
        Runtime.getRuntime().removeShutdownHook(hook);
      } catch (IllegalStateException ends) {
        // The process is already shutting down, and the hook reports the progress.
      }
    }
  }

  private Accepted.Membership follow(
      AdminOptions.Call<AdminClient, Accepted.Membership> request, long deadline, int seconds)
      throws InterruptedException {
    AdminClient client = admin.client().withRequestId(UUID.randomUUID().toString());
    long election = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(ELECTION_MILLIS);
    boolean begun = false;
    while (true) {
      String why = "";
      try {
        Accepted.Membership answer = request.with(client);
        if (answer.done()) {
          return answer;
        }
        begun = true;
      } catch (AdminException e) {
        boolean mayLead = e.isRetryable() && System.nanoTime() - election < 0;
        if (!e.isBusy() && !mayLead && (!begun || e.isRefusal())) {
          throw begun
              ? new CliException(ExitCode.FAILED, e.getMessage() + "; " + reached(client), e)
              : AdminOptions.failed(e);
        }
        why = e.getMessage() + "; ";
        TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
      }
      if (System.nanoTime() - deadline > 0) {
        throw new CliException(
            ExitCode.FAILED,
            "not done within " + seconds + " s: " + why + reached(client) + "; " + AGAIN);
      }
    }
  }

  private void interrupted() {
    spec.commandLine()
        .getErr()
        .println("cairn: interrupted: " + reached(admin.client()) + "; " + AGAIN);
    spec.commandLine().getErr().flush();
  }

  private String reached(AdminClient client) {
    try {
      return reached(client.stale().members().members(), removed, added);
    } catch (AdminException e) {
      return "no coordinator reports the progress";
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return "the change continues";
    }
  }

  /** Describes how far a change has got, based on the list of members. */
  static String reached(List<MemberHealth> members, String removed, String added) {
    List<String> parts = new ArrayList<>();
    if (!added.isEmpty()) {
      MemberHealth member = find(members, added);
      if (member == null) {
        parts.add(added + " is not a member yet");
      } else if (votes(member)) {
        parts.add(added + " votes");
      } else {
        long has = member.appliedIndex();
        parts.add(
            String.format(
                Locale.ROOT,
                "%s has %,d of %,d entries of the log, and does not vote yet",
                added,
                has,
                has + member.lag()));
      }
    }
    if (!removed.isEmpty()) {
      MemberHealth member = find(members, removed);
      parts.add(
          removed
              + (member == null
                  ? " is removed"
                  : votes(member) ? " still votes" : " no longer votes, but is still listed"));
    }
    return String.join("; ", parts);
  }

  private static boolean votes(MemberHealth member) {
    return !member.role().equals("NOT_VOTING");
  }

  private static @Nullable MemberHealth find(List<MemberHealth> members, String id) {
    for (MemberHealth member : members) {
      if (member.id().equals(id)) {
        return member;
      }
    }
    return null;
  }
}
