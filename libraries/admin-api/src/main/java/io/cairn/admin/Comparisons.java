package io.cairn.admin;

import io.cairn.admin.answer.MemberHealth;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Asks for a comparison of the replicas. A coordinator of a release before 0.5.0 says that a
 * replica differs even if only the wording of its messages does, which is common during an upgrade.
 * Such a verdict is therefore returned only if no newer coordinator answers.
 */
final class Comparisons {
  private Comparisons() {}

  /** Returns the answer of a route, in which {@code members} finds the verdicts. */
  static <R> R get(Calls calls, String path, Class<R> type, Function<R, List<MemberHealth>> members)
      throws InterruptedException {
    R first = calls.get(path, type);
    List<MemberHealth> judged = members.apply(first);
    if (judged.stream().noneMatch(MemberHealth::mayDifferOnlyInTexts)) {
      return first;
    }
    for (String address : candidates(calls, judged)) {
      Calls one = calls.with(calls.transport().to(List.of(address)).retryingFor(Duration.ZERO));
      Optional<R> newer = attempt(one, path, type).filter(answer -> isNewer(members.apply(answer)));
      if (newer.isPresent()) {
        return newer.get();
      }
    }
    return first;
  }

  /**
   * Returns the addresses to ask. The client's own come first, because those that the members use
   * among themselves may be out of its reach.
   */
  private static Set<String> candidates(Calls calls, List<MemberHealth> members) {
    Set<String> addresses = new LinkedHashSet<>(calls.transport().coordinators());
    for (MemberHealth member : members) {
      if (member.verdict().equals("UNREACHABLE") || member.verdict().equals("FOREIGN")) {
        addresses.remove(member.admin());
      } else {
        addresses.add(member.admin());
      }
    }
    return addresses;
  }

  private static <R> Optional<R> attempt(Calls one, String path, Class<R> type)
      throws InterruptedException {
    try {
      return Optional.of(one.get(path, type));
    } catch (AdminException noAnswer) {
      return Optional.empty();
    }
  }

  /** A coordinator of release 0.5.0 or later reports at least its own hash without texts. */
  private static boolean isNewer(List<MemberHealth> members) {
    return members.stream().anyMatch(member -> !member.hashWithoutTexts().isEmpty());
  }
}
