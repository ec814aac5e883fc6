package io.cairn.chaos.operations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.admin.AdminClient;
import io.cairn.admin.AdminException;
import io.cairn.admin.answer.MemberHealth;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Proves with planted faults that each checker of the suite {@code operations} can fail. */
class OperationsCheckersTest {
  private final Findings findings = new Findings(line -> {});

  /** Returns each violation, with the invariant before it. */
  private List<String> violations() {
    return findings.verdicts().stream()
        .flatMap(one -> one.violations().stream().map(what -> one.invariant() + ": " + what))
        .toList();
  }

  private void assertFound(String words) {
    assertTrue(violations().stream().anyMatch(one -> one.contains(words)), violations()::toString);
  }

  /** Returns the lines that one job writes for the numbers of a range, beginning without state. */
  private static List<String> lines(int from, int to, String label) {
    Map<Long, Long> counts = new HashMap<>();
    Map<Long, Long> sums = new HashMap<>();
    List<String> lines = new ArrayList<>();
    for (long number = from; number < to; number++) {
      long key = VersionedLedger.key(number);
      long count = counts.merge(key, 1L, Long::sum);
      lines.add(number + " " + count + " " + sums.merge(key, number, Long::sum) + " " + label);
    }
    return lines;
  }

  private void check(List<String> lines, String... rolledBack) {
    findings.output("large-1", new LedgerOutput(lines), Set.of(rolledBack));
  }

  @Test
  void exactOutputIsAcceptedInAnyOrderAndWithPartitionsOfDifferentLengths() {
    List<String> lines = lines(0, 3_000, "v1");
    lines.remove(2_999);
    lines.remove(2_999 - VersionedLedger.PARTITIONS);
    Collections.reverse(lines);

    check(lines, "v2");

    assertEquals(List.of(), violations());
  }

  @Test
  void aJobThatContinuesFromAnOlderCheckpointIsFound() {
    List<String> lines = lines(0, 2_000, "v1");
    lines.addAll(lines(0, 3_000, "v2").subList(1_500, 3_000));

    check(lines);

    assertFound("large-1: 500 numbers are committed again, such as 1500");
  }

  @Test
  void lostLinesAreFound() {
    List<String> lines = lines(0, 500, "v1");
    lines.subList(100, 130).clear();

    check(lines);

    assertFound("30 numbers are missing");
  }

  @Test
  void aJobThatKeepsItsPositionButLosesItsStateIsFound() {
    List<String> lines = lines(0, 1_000, "v1");
    lines.addAll(lines(1_000, 2_000, "v2"));

    check(lines);

    assertFound("do not follow from their key's state");
  }

  @Test
  void aWrongSumADamagedPageAndNoOutputAreFound() {
    check(List.of("0 1 5 v1", "the page of key 3 has changed"));
    check(List.of());

    assertFound("1 lines do not follow");
    assertFound("1 lines are no results");
    assertFound("nothing is committed");
  }

  @Test
  void aLineOfAGoodVersionIsFoundIfItsUpgradeWasRolledBack(@TempDir Path directory) {
    JobName name = new JobName("large", 1, 0, directory);
    name.upgradeRolledBack(7, 2);
    name.upgradeAccepted(7, 1, version("v1", VersionedLedger.Defect.NONE));
    name.upgradeAccepted(7, 2, version("v2", VersionedLedger.Defect.NONE));
    name.upgradeAccepted(8, 2, version("v3", VersionedLedger.Defect.THROWS_IN_SNAPSHOT));
    assertEquals(Set.of("v2", "v3"), name.rolledBack());

    findings.output(name.text(), new LedgerOutput(lines(0, 10, "v2")), name.rolledBack());

    assertFound("large-1 has lines of version v2");
  }

  private static VersionedLedger.Version version(String label, VersionedLedger.Defect defect) {
    return new VersionedLedger.Version(label, 1, 1, 0, 0, defect);
  }

  @Test
  void aCommittedFileThatChangesIsFound(@TempDir Path directory) throws IOException {
    JobName name = new JobName("small", 1, 0, directory);
    Path file = Files.createDirectories(name.committed()).resolve("part");
    Files.writeString(file, "0 1 0 v1\n");
    name.checkFiles(findings);
    assertEquals(List.of(), violations());

    Files.writeString(file, "");
    name.checkFiles(findings);

    assertFound("had 9 bytes and has 0");
  }

  @Test
  void onlyAProcessThatEndsWithoutASignalIsAViolation() {
    findings.process("c1", OptionalInt.empty(), false);
    findings.process("c2", OptionalInt.of(137), true);
    assertEquals(List.of(), violations());

    findings.process("c3", OptionalInt.of(70), false);

    assertFound("c3 has ended by itself with code 70");
  }

  @Test
  void anInternalErrorIsFoundEvenIfTheRepeatedCommandSucceeds() throws Exception {
    // The call below ignores this client, so nothing is sent.
    Requests requests = new Requests(AdminClient.of(List.of("127.0.0.1:1")), findings, line -> {});
    List<Integer> statuses = new ArrayList<>(List.of(503, 500));

    Requests.Answer<String> answer =
        requests.command(
            "rescale",
            "job 1",
            client -> {
              if (statuses.isEmpty()) {
                return "done";
              }
              throw new AdminException("planted", statuses.remove(0), "");
            });

    assertTrue(answer.accepted());
    assertEquals(1, violations().size(), violations()::toString);
    assertFound("rescale job 1 was answered with 500");
  }

  @Test
  void aRunWithoutAcceptedCommandsProvesNothing() throws Exception {
    Requests requests = new Requests(AdminClient.of(List.of("127.0.0.1:1")), findings, line -> {});
    requests.command(
        "upgrade",
        "job 1",
        client -> {
          throw new AdminException("planted", 409, "conflict");
        });

    requests.checkCoverage();

    assertFound("never accepted: [upgrade]");
  }

  @Test
  void aRetiredNameMustBeRefusedWithAConflict() {
    findings.continuation("a submission for large-1", refused(409));
    assertEquals(List.of(), violations());

    findings.continuation("a restart for large-1", refused(400));
    findings.continuation(
        "a submission for large-2", new Requests.Answer<>(Optional.of(9), Optional.empty()));

    assertEquals(2, violations().size(), violations()::toString);
  }

  private static Requests.Answer<Integer> refused(int status) {
    return new Requests.Answer<>(
        Optional.empty(), Optional.of(new AdminException("no", status, "")));
  }

  @Test
  void replicasAreEqualOnlyIfAllWereCompared() {
    assertTrue(findings.replicas(List.of(replica("OK", "a"), replica("OK", "a"))));
    assertFalse(findings.replicas(List.of(replica("OK", "a"), replica("UNREACHABLE", ""))));
    assertEquals(List.of(), violations());

    assertFalse(findings.replicas(List.of(replica("OK", "a"), replica("DIFFERS", "b"))));

    assertFound("the replicas differ");
  }

  private static MemberHealth replica(String verdict, String hash) {
    return new MemberHealth("c1", "", "", "", "FOLLOWER", verdict, 1, 9, 9, 0, hash, hash, "", "");
  }

  @Test
  void aSavepointMustStayUntilItsDeletionIsAccepted() {
    SavepointCheck check = new SavepointCheck();
    check.seen(new SavepointCheck.Savepoint("s1", 4, "large-1", 17, "path"));
    List<String> lost = List.of("job 4 has lost its savepoint s1");
    assertEquals(List.of(), check.differences(Set.of("s1")));
    assertEquals(lost, check.differences(Set.of()));

    check.endDeletion(check.beginDeletion(any -> true).orElseThrow(), false);
    assertEquals(lost, check.differences(Set.of()));

    check.endDeletion(check.beginDeletion(any -> true).orElseThrow(), true);
    assertEquals(List.of(), check.differences(Set.of()));
    assertEquals(List.of("the deleted savepoint s1 is listed"), check.differences(Set.of("s1")));
  }
}
