package io.cairn.cli.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.cairn.admin.Answers;
import io.cairn.admin.answer.AlarmInfo;
import io.cairn.admin.answer.ClusterInfo;
import io.cairn.admin.answer.JobInfo;
import io.cairn.admin.answer.MemberHealth;
import io.cairn.cli.terminal.Look;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StatusLinesTest {
  private static final Look SCREEN =
      new Look(false, false, true, 80, 24, Instant.ofEpochMilli(90_000));

  private static ArrayNode rows(int count, String prefix) {
    ArrayNode rows = JsonNodeFactory.instance.arrayNode();
    for (int i = 1; i <= count; i++) {
      ObjectNode row = rows.addObject();
      row.put("id", i).put("name", prefix + i).put("state", "RUNNING").put("verdict", "OK");
    }
    return rows;
  }

  private static <R extends Record> List<R> read(ArrayNode rows, Class<R> type) {
    return rows.valueStream().map(row -> Answers.read(row, type)).toList();
  }

  private static ReportedAlarm alarm(String subject) {
    return alarm(subject, "cairn job show " + subject);
  }

  private static ReportedAlarm alarm(String subject, String next) {
    String why = "because of something that takes many words, and then many more of them";
    return new ReportedAlarm(
        new AlarmInfo(
            "critical",
            "job",
            subject,
            List.of(subject),
            1,
            "does not run",
            why,
            "line\n".repeat(39),
            30_000L,
            next));
  }

  private static ClusterStatus status(int members, int agents, int jobs, int alarms) {
    ObjectNode cluster = JsonNodeFactory.instance.objectNode();
    cluster.set("agents", rows(agents, "agent-"));
    List<ReportedAlarm> fields = new ArrayList<>();
    for (int i = 1; i <= alarms; i++) {
      fields.add(alarm("a-name-that-is-so-long-that-no-table-would-hold-it-" + i));
    }
    return new ClusterStatus(
        Answers.read(cluster, ClusterInfo.class),
        read(rows(members, "c"), MemberHealth.class),
        fields,
        read(rows(jobs, "job-"), JobInfo.class),
        List.of(),
        List.of(),
        Map.of());
  }

  @Test
  void theWholeClusterFitsOnASmallScreen() {
    for (int alarms : new int[] {0, 1, 3, 50}) {
      for (int agents : new int[] {0, 1, 3, 50}) {
        for (int jobs : new int[] {0, 1, 300}) {
          List<String> lines = StatusLines.of(status(3, agents, jobs, alarms), SCREEN);
          String all = String.join("\n", lines);
          assertTrue(lines.size() < 24, lines.size() + " lines:\n" + all);
          assertTrue(lines.stream().allMatch(line -> line.length() <= 80), all);
        }
      }
    }
  }

  @Test
  void anAlarmIsShownCompletelyOrCountedAsLeftOut() {
    List<String> lines = StatusLines.of(status(3, 3, 300, 5), SCREEN);
    String text = String.join(" ", lines).replaceAll(" +", " ");
    long shown = lines.stream().filter(line -> line.startsWith("!! ")).count();
    assertTrue(shown >= 1 && text.contains("and " + (5 - shown) + " more"), text);
    for (int i = 1; i <= shown; i++) {
      String name = "a-name-that-is-so-long-that-no-table-would-hold-it-" + i;
      assertTrue(text.contains(name + ": " + alarm(name).what()), text);
      assertTrue(text.contains("cairn job show " + name), text);
    }
  }

  @Test
  void aPipeGetsEachAlarmAsTwoWholeLines() {
    Look pipe = new Look(false, false, false, 80, 24, SCREEN.now());
    ClusterStatus status = status(5, 3, 300, 3);
    List<String> lines = StatusLines.of(status, pipe);
    ReportedAlarm third = status.alarms().get(2);
    assertEquals("!! " + third.subject() + ": " + third.what(), lines.get(5));
    assertTrue(lines.get(6).endsWith("; " + third.next()), lines.get(6));
  }

  @Test
  void aLongCommandHasALineOfItsOwnAt80Columns() {
    String command = "cairn job bad-records 12 revenue-by-shop-and-day skip";
    ReportedAlarm failing = alarm("orders", command);
    ClusterStatus one = status(3, 3, 300, 0);
    ClusterStatus with =
        new ClusterStatus(
            one.cluster(),
            one.members(),
            List.of(failing),
            one.jobs(),
            List.of(),
            List.of(),
            Map.of());
    List<String> lines = StatusLines.of(with, SCREEN);
    assertEquals("   " + command, lines.get(4));
  }

  @Test
  void anAlarmShowsItsWholeCauseAndItsJobComesFirst() {
    List<String> lines = StatusLines.of(status(3, 3, 300, 0), SCREEN);
    assertEquals("Nothing needs attention.", lines.get(1));
    ClusterStatus one = status(3, 3, 300, 0);
    ClusterStatus with =
        new ClusterStatus(
            one.cluster(),
            one.members(),
            List.of(alarm("job-300")),
            one.jobs(),
            List.of(),
            List.of(),
            Map.of());
    lines = StatusLines.of(with, SCREEN);
    assertEquals(
        "!! job-300: does not run: because of something that takes many words, and then",
        lines.get(1));
    assertEquals("   many more of them", lines.get(2));
    assertEquals(
        "   since 1970-01-01T00:00:30Z (1 min 00 s ago); cairn job show job-300", lines.get(3));
    int head = lines.indexOf("") + 1;
    assertEquals(5, head);
    assertTrue(lines.stream().anyMatch(line -> line.startsWith("job-300 ")), lines.toString());
  }
}
