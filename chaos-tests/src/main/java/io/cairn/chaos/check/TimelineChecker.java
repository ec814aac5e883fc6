package io.cairn.chaos.check;

import io.cairn.admin.AdminClient;
import io.cairn.admin.TimelineFilter;
import io.cairn.admin.answer.JobInfo;
import io.cairn.admin.answer.TimelineInfo.Entry;
import io.cairn.localcluster.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Checks the cluster's timeline against what the harness has done and seen. After each round, every
 * change of the leader, restart and exclusion must be there, with a cause that fits the fault. No
 * member may be blamed that the fault has spared. This class is not thread-safe.
 */
public final class TimelineChecker {
  private static final Pattern CAUSE =
      Pattern.compile("without a leader: (\\S+) (.*)", Pattern.DOTALL);

  /**
   * The harness knows the victims of these faults. Others, such as partitions, may affect anybody.
   */
  private static final Pattern AIMED =
      Pattern.compile(
          "((kill|pause|transfer|majority|leader|agent|links|bad|busy|slow|store|job|namenode|datanode)-[a-z-]+\\+?)+");

  private static final Duration BOUND = Duration.ofMinutes(2);

  private final List<String> violations = new ArrayList<>();
  private final Map<String, Long> causes = new TreeMap<>();
  private long examined;
  private long sequence;
  private String leader = "";
  private Map<String, Long> attempts = Map.of();

  /**
   * What the harness knows about a round.
   *
   * @param excluded the agents whose exclusion it has seen
   */
  public record Facts(String fault, Set<String> victims, Set<String> excluded) {}

  /** Notes the state of a healthy cluster before a fault. */
  public void begin(AdminClient admin) {
    sequence =
        Await.answer(BOUND, () -> admin.timeline(TimelineFilter.ALL.withLimit(0)), "the timeline")
            .sequence();
    leader = leader(admin);
    attempts = attempts(admin);
  }

  /** Checks the events since then, once the cluster has recovered. */
  public void end(AdminClient admin, Facts facts) {
    String successor = leader(admin);
    Set<String> restarted = new TreeSet<>();
    attempts(admin)
        .forEach(
            (job, attempt) -> {
              if (attempt > attempts.getOrDefault(job, attempt)) {
                restarted.add(job);
              }
            });
    TimelineFilter recent = TimelineFilter.ALL.after(sequence).withLimit(5_000);
    judge(
        facts,
        leader,
        successor,
        restarted,
        Await.answer(BOUND, () -> admin.timeline(recent), "the timeline").events());
  }

  private static String leader(AdminClient admin) {
    return Await.value(BOUND, () -> admin.cluster().leaderId(), id -> !id.isEmpty(), "a leader");
  }

  private static Map<String, Long> attempts(AdminClient admin) {
    return Await.answer(BOUND, admin::jobs, "the jobs").stream()
        .filter(job -> job.attempt() > 0)
        .collect(Collectors.toMap(JobInfo::name, JobInfo::attempt, Math::max));
  }

  void judge(
      Facts facts, String former, String successor, Set<String> restarted, List<Entry> events) {
    Set<String> seen = new HashSet<>();
    boolean aimed = AIMED.matcher(facts.fault()).matches();
    for (Entry event : events) {
      seen.addAll(
          List.of(event.kind() + " of " + event.member(), event.kind() + " of " + event.job()));
      Matcher cause = CAUSE.matcher(event.text());
      if (event.kind().equals("leader") && require(cause.find(), facts, "no cause in " + event)) {
        causes.merge(
            cause.group(2).replaceAll("(?s)(:|;| when | of ).*", ""), event.count(), Long::sum);
        require(
            !aimed || fits(facts, cause.group(1), cause.group(2)),
            facts,
            "a wrong cause in " + event);
      } else if (aimed && blames(facts, event)) {
        require(
            facts.victims().contains(event.member()),
            facts,
            "a healthy member is blamed in " + event);
      }
    }
    List<String> expected =
        new ArrayList<>(former.equals(successor) ? List.of() : List.of("leader of " + successor));
    restarted.forEach(job -> expected.add("restart of " + job));
    facts.excluded().forEach(agent -> expected.add("exclusion of " + agent));
    if (facts.fault().matches("kill-(all-)?agents?")) {
      facts.victims().forEach(agent -> expected.add("agent of " + agent));
    }
    expected.forEach(
        one -> require(seen.contains(one), facts, "no event of the kind " + one + " in " + events));
  }

  /**
   * A leader on a busy machine may really fall silent, and so may a killed one that leaves no
   * proof.
   */
  private static boolean fits(Facts facts, String former, String how) {
    boolean victim = facts.victims().contains(former);
    if (how.startsWith("handed over at the request")) {
      return facts.fault().contains("transfer");
    }
    if (how.startsWith("handed over because it is sick")) {
      return victim
          && (how.contains("blob store")
              ? facts.fault().contains("leader-cut-from-store")
              : facts.fault().contains("leader-disk"));
    }
    if (how.startsWith("died") || how.startsWith("was started again")) {
      return victim && facts.fault().matches(".*(kill|disk|majority).*");
    }
    return !how.startsWith("handed over")
        || (how.contains("half of the agents") && facts.fault().contains("agent"));
  }

  private static boolean blames(Facts facts, Entry event) {
    return switch (event.kind()) {
      case "agent" -> event.text().equals("was lost") || event.text().equals("was started again");
      case "exclusion" -> event.text().contains("is excluded");
      case "restart" -> !event.member().isEmpty() && !facts.fault().matches("(job|store)-.*");
      default -> false;
    };
  }

  private boolean require(boolean holds, Facts facts, String otherwise) {
    examined++;
    if (!holds) {
      violations.add(facts.fault() + " of " + facts.victims() + ": " + otherwise);
    }
    return holds;
  }

  /** Returns the verdict on all rounds, with the causes for which the leader has changed. */
  public Verdict verdict() {
    return Verdict.of(
            "the timeline tells each fault, and blames no healthy member", examined, violations)
        .with("leaders " + causes);
  }
}
