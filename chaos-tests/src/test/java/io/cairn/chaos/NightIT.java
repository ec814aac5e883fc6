package io.cairn.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.admin.answer.AlarmInfo;
import io.cairn.chaos.NightFaults.Fault;
import io.cairn.chaos.NightFaults.Injected;
import io.cairn.chaos.cluster.ChaosClusterPlan;
import io.cairn.chaos.cluster.Prerequisites;
import io.cairn.chaos.cluster.ProcessBackend;
import io.cairn.chaos.cluster.StoreKind;
import io.cairn.chaos.nemesis.Need;
import io.cairn.localcluster.Await;
import io.cairn.localcluster.ClusterPlan;
import io.cairn.process.ExitCode;
import io.cairn.process.security.Role;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A night on call: one thing breaks after the other, alone and in pairs. Each time an alarm names
 * the cause, and what it advises ends it.
 */
class NightIT {
  /** Three times the documented delay for faults that show only by silence, for busy machines. */
  private static final Duration TOLD_WITHIN = Duration.ofSeconds(90);

  private static final int PAIRS = 12;
  private static final int SLOTS = 8;

  private final List<String> wrong = new ArrayList<>();

  @TempDir Path directory;

  @Test
  @Tag("full")
  void whatBreaksIsNamedAndTheAdviceEndsIt() throws Exception {
    Random random = new Random(4);
    night(
        all -> {
          Collections.shuffle(all, random);
          return all.subList(0, 4).stream().map(List::of).toList();
        });
  }

  @Test
  @Tag("full")
  void soIsAllThatCanBreakAndTwoThingsAtOnce() throws Exception {
    Random random = new Random(Long.getLong("cairn.seed", 4));
    night(
        all -> {
          List<List<Fault>> faults = new ArrayList<>(all.stream().map(List::of).toList());
          while (faults.size() < all.size() + PAIRS) {
            Fault first = all.get(random.nextInt(all.size()));
            Fault second = all.get(random.nextInt(all.size()));
            // A job that cannot write its checkpoints says so, and not what it says otherwise.
            if (first.takes().compareTo(second.takes()) < 0
                && second.takes() != NightFaults.Takes.STORE) {
              faults.add(List.of(first, second));
            }
          }
          // To repeat some: a regular expression for names as they are printed, "[one, another]".
          Pattern only = Pattern.compile(System.getProperty("cairn.faults", ""));
          return faults.stream().filter(each -> only.matcher(each.toString()).find()).toList();
        });
  }

  /** Which things break one after the other, and which together. */
  private interface Choice {
    List<List<Fault>> of(List<Fault> all);
  }

  private void night(Choice choice) throws Exception {
    ClusterPlan plan =
        ClusterPlan.small("cairn-night", ClusterPlan.Store.FILE, false)
            .withAgents(List.of("a1", "a2", "a3"), SLOTS, List.of())
            .withTls()
            .withAccess();
    Set<Need> needs = EnumSet.of(Need.NETWORK);
    for (Need need : List.of(Need.CLOCKS, Need.DISKS)) {
      if (new Prerequisites(false, false).reason(need).isEmpty()) {
        needs.add(need);
      }
    }
    ChaosClusterPlan cluster = new ChaosClusterPlan(3, 3, false, StoreKind.FILE, needs, 1);
    try (ProcessBackend around = ProcessBackend.of(cluster, directory);
        FlightDelaysRun run =
            FlightDelaysRun.start(
                plan, around, FlightDelaysRun.ENDLESS, FlightDelaysRun.PERIODIC)) {
      for (List<Fault> together : choice.of(new NightFaults(run, around, directory).all())) {
        awaitCalm(run, "before " + together);
        List<Injected> injected = new ArrayList<>();
        for (Fault fault : together) {
          injected.add(fault.injection().hit());
        }
        awaitAlarms(run, together, injected);
        for (Injected each : injected) {
          each.mend().done();
        }
        awaitCalm(run, "after " + together);
      }
      assertEquals("RUNNING", run.job().info().state(), "the job goes on");
    }
    assertEquals(List.of(), wrong);
  }

  /** What is wrong is remembered, and the night goes on. */
  private void awaitAlarms(FlightDelaysRun run, List<Fault> together, List<Injected> injected) {
    long begun = System.nanoTime();
    List<String> alarms = new ArrayList<>();
    try {
      Await.until(
          TOLD_WITHIN,
          () -> {
            alarms.clear();
            alarms.addAll(alarms(run));
            return injected.stream()
                .allMatch(each -> alarms.stream().anyMatch(alarm -> alarm.matches(each.alarm())));
          },
          () -> injected + "; told is " + String.join("\n", alarms));
      if (alarms.size() > 2 * together.size() + 1) {
        wrong.add(together + ": too many to read: " + alarms);
      }
    } catch (AssertionError untold) {
      wrong.add(together + ": " + untold.getMessage());
    }
    long millis = Duration.ofNanos(System.nanoTime() - begun).toMillis();
    System.out.printf("%s: after %d ms told is %s%n", together, millis, alarms);
  }

  private static void awaitCalm(FlightDelaysRun run, String when) {
    List<String> alarms = new ArrayList<>();
    Await.until(
        Duration.ofMinutes(3),
        () -> {
          alarms.clear();
          alarms.addAll(alarms(run));
          return alarms.isEmpty();
        },
        () -> "no alarm " + when + ", there are " + String.join("\n", alarms));
  }

  /** As {@code KIND SUBJECT: WHAT; WHY; NEXT}; and why an operator may not see them. */
  private static List<String> alarms(FlightDelaysRun run) throws Exception {
    List<String> alarms = new ArrayList<>();
    CliResult looked = CliResult.as(Role.OPERATOR, run.cluster(), List.of("status"));
    if (looked.exit() == ExitCode.NOT_PERMITTED) {
      alarms.add("status: " + looked.output().strip());
    }
    for (AlarmInfo alarm : run.cluster().admin().health().alarms()) {
      alarms.add(
          "%s %s: %s; %s; %s"
              .formatted(
                  alarm.kind(),
                  alarm.subject(),
                  alarm.what(),
                  alarm.why() + " " + alarm.detail(),
                  alarm.next()));
    }
    return alarms;
  }
}
