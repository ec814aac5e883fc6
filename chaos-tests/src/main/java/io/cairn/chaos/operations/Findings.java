package io.cairn.chaos.operations;

import io.cairn.admin.AdminException;
import io.cairn.admin.answer.MemberHealth;
import io.cairn.chaos.check.Verdict;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Counts what a run has examined, and collects its violations. This class is thread-safe. */
final class Findings {
  /** A lasting violation is seen again and again, with details that may differ each time. */
  private static final int MAX_VIOLATIONS_EACH = 20;

  /** The invariants of the suite. */
  enum Invariant {
    PROCESSES("no process ends by itself, and each ends after SIGTERM"),
    ANSWERS("every request is answered, and never with an internal error"),
    NEVER_FAILED("no job is FAILED or HELD"),
    FILES("no committed file changes"),
    EXACT("the output of each name is exact"),
    ROLLED_BACK("no line comes from a version that was rolled back"),
    REFUSED("a name whose state is deleted does not continue"),
    HASHES("equal state hashes on all replicas"),
    SAVEPOINTS("savepoints stay, and can be read, until they are deleted"),
    RUNS("a job that fits the living agents of its pool runs in the end"),
    SLOTS("a job keeps its slots while its agents live"),
    POOLS("no task runs outside its pool"),
    COVERAGE("most kinds of command were accepted");

    private final String text;

    Invariant(String text) {
      this.text = text;
    }
  }

  private final Map<Invariant, Long> examined = new EnumMap<>(Invariant.class);
  private final Map<Invariant, Set<String>> violations = new EnumMap<>(Invariant.class);
  private final Consumer<String> log;

  Findings(Consumer<String> log) {
    this.log = log;
  }

  /** Notes that this many items were examined, and what was wrong with them. */
  synchronized void add(Invariant invariant, long items, List<String> wrong) {
    examined.merge(invariant, items, Long::sum);
    Set<String> known = violations.computeIfAbsent(invariant, none -> new LinkedHashSet<>());
    for (String one : wrong) {
      if (known.size() < MAX_VIOLATIONS_EACH && known.add(one)) {
        log.accept("VIOLATION: " + invariant.text + ": " + one);
      }
    }
  }

  void violated(Invariant invariant, String what) {
    add(invariant, 1, List.of(what));
  }

  /** Notes one item, and the violation unless the invariant holds for it. */
  void check(Invariant invariant, boolean holds, Supplier<String> violation) {
    add(invariant, 1, holds ? List.of() : List.of(violation.get()));
  }

  /** Checks a process. It may have ended only if the suite has sent it SIGKILL or SIGTERM. */
  void process(String name, OptionalInt exitCode, boolean signalled) {
    check(
        Invariant.PROCESSES,
        exitCode.isEmpty() || signalled,
        () -> name + " has ended by itself with code " + exitCode.orElseThrow());
  }

  /** Checks a failed request. A coordinator may be away, or may lack a leader, at any time. */
  void failure(String request, AdminException error) {
    check(
        Invariant.ANSWERS,
        error.status() < 500 || Set.of(502, 503, 504).contains(error.status()),
        () -> request + " was answered with " + error.status() + ": " + error.getMessage());
  }

  /** Checks the answer to a command that would continue a name whose state is deleted. */
  void continuation(String command, Requests.Answer<?> answer) {
    check(
        Invariant.REFUSED,
        answer.refusal().filter(refusal -> refusal.status() == 409).isPresent(),
        () -> command + " was not refused with 409: " + answer);
  }

  /** Checks a comparison of the replicas, and returns whether it shows that all are equal. */
  boolean replicas(List<MemberHealth> members) {
    check(
        Invariant.HASHES,
        members.stream().noneMatch(member -> member.verdict().equals("DIFFERS")),
        () -> "the replicas differ: " + members);
    return members.stream().allMatch(member -> member.verdict().equals("OK"))
        && members.stream().map(MemberHealth::hashWithoutTexts).distinct().count() == 1;
  }

  /** Checks the whole output of a name, given the versions that must have committed nothing. */
  void output(String name, LedgerOutput output, Set<String> rolledBack) {
    add(
        Invariant.EXACT,
        output.size(),
        output.differences().stream().map(one -> name + ": " + one).toList());
    add(
        Invariant.ROLLED_BACK,
        rolledBack.size(),
        output.versions().stream()
            .filter(rolledBack::contains)
            .map(label -> name + " has lines of version " + label)
            .toList());
  }

  synchronized List<Verdict> verdicts() {
    List<Verdict> verdicts = new ArrayList<>();
    for (Invariant one : Invariant.values()) {
      List<String> wrong = List.copyOf(violations.getOrDefault(one, Set.of()));
      verdicts.add(Verdict.of(one.text, examined.getOrDefault(one, 0L), wrong));
    }
    return verdicts;
  }
}
