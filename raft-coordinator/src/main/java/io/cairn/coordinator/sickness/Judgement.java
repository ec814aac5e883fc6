package io.cairn.coordinator.sickness;

import io.cairn.coordinator.sickness.Evidence.Member;
import io.cairn.coordinator.sickness.Finding.Grade;
import io.cairn.coordinator.state.member.Exclusion;
import io.cairn.coordinator.state.member.Symptom;
import io.cairn.process.health.Reading;
import io.cairn.process.text.ShortLine;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The pure function that decides which members are sick. Every kind of evidence is judged by the
 * same questions:
 *
 * <ol>
 *   <li>Has the trouble lasted?
 *   <li>Have the member's peers, which are the others of its pool, been free of it? What troubles
 *       the peers too is the fault of the store, the network or the job.
 *   <li>Is another place better? Each finding names the peers that have shown that they lack the
 *       trouble, and work moves only to them.
 *   <li>Does a job bring the fault along? A member that its jobs have exhausted fails in many ways,
 *       and none of them says anything about its machine. Other evidence that a job can cause
 *       counts only for that job.
 * </ol>
 */
public final class Judgement {
  /**
   * How long a trouble must last on a machine that is not overloaded. Within this time, every peer
   * notices a trouble that it shares: it probes every 3 s, and waits 3 s for the answer.
   */
  public static final long PATIENCE_MILLIS = 10_000;

  /**
   * A peer must have been healthy for this long before a trouble began. A store that fails at
   * random then gives no peer that is healthy by luck.
   */
  private static final long HEALTHY_BEFORE_MILLIS = 20_000;

  /** After an outage that all have shared, a member may recover this much later than its peers. */
  private static final long RECOVERY_MILLIS = 90_000;

  /** A single failure of a task may be an accident. */
  private static final int FAILURES = 2;

  /** A failure that has happened on more agents is the job's own. */
  private static final int FAILING_AGENTS = 2;

  /** In a pool of this size, one trouble can leave no healthy peer. */
  private static final int SMALL_POOL = 2;

  private static final int WHY_CHARS = 200;

  private final Evidence evidence;
  private final List<Finding> findings = new ArrayList<>();

  /** The members of one pool, without those that are exhausted. */
  private final List<Member> peers;

  private Judgement(Evidence evidence, List<Member> pool) {
    this.evidence = evidence;
    this.peers = pool.stream().filter(member -> !isExhausted(member)).toList();
  }

  /** Returns the findings. Those from a member's own probes come before the suspicions. */
  public static List<Finding> of(Evidence evidence) {
    Map<String, List<Member>> pools = new TreeMap<>();
    for (Member member : evidence.members()) {
      pools.computeIfAbsent(member.pool(), pool -> new ArrayList<>()).add(member);
    }
    List<Finding> all = new ArrayList<>();
    pools.values().forEach(pool -> all.addAll(new Judgement(evidence, pool).judge(pool)));
    return all;
  }

  private List<Finding> judge(List<Member> pool) {
    for (Member member : pool) {
      if (isExhausted(member)) {
        Reading own = member.probe(Symptom.RESOURCES);
        Grade grade = lasts(own) ? Grade.SICK : Grade.DOUBTFUL;
        add(member, Symptom.RESOURCES, grade, brief(own.why()), better(member, peer -> true));
      } else {
        probe(member, Symptom.DISK, "its disk fails: ");
        probe(member, Symptom.STORE, "it cannot use the blob store: ");
        probe(member, Symptom.THREADS, "");
      }
      if (member.full()) {
        add(member, Symptom.SPACE, Grade.DOUBTFUL, "its disk is full", Set.of());
      }
    }
    links();
    peers.forEach(this::snapshots);
    evidence.failures().forEach(this::failures);
    return findings;
  }

  private static boolean isExhausted(Member member) {
    return member.probe(Symptom.RESOURCES).isFailing();
  }

  private boolean lasts(Reading own) {
    return own.failingMillis() >= evidence.patienceMillis();
  }

  private void probe(Member member, Symptom symptom, String what) {
    Reading own = member.probe(symptom);
    if (own.troubleMillis() == 0) {
      return;
    }
    String text = what + brief(own.why());
    long sinceMillis = Math.min(RECOVERY_MILLIS, own.troubleMillis() + HEALTHY_BEFORE_MILLIS);
    Predicate<Member> healthy = peer -> peer.probe(symptom).healthyMillis() >= sinceMillis;
    Set<String> better =
        better(member, peer -> peer.probe(symptom).healthyMillis() >= PATIENCE_MILLIS);
    // Other pools can show that a small one has a fault of its own, but they are no way out of it.
    boolean alone = peers.size() <= SMALL_POOL && better.isEmpty();
    if (!isShared(member, alone ? evidence.members() : peers, healthy)) {
      // A trouble ends only after several passed probes, and the member may be in the midst of
      // them.
      add(
          member,
          symptom,
          lasts(own) && own.isFailing() ? Grade.SICK : Grade.DOUBTFUL,
          text,
          better);
    } else if (lasts(own)) {
      add(member, symptom, Grade.SHARED, text, better);
    }
  }

  /** Returns false only if there are other members, and at least half of them are healthy. */
  private static boolean isShared(Member member, List<Member> all, Predicate<Member> healthy) {
    long well =
        all.stream().filter(peer -> !peer.id().equals(member.id()) && healthy.test(peer)).count();
    return well == 0 || 2 * well < all.size() - 1;
  }

  /** Returns the member's peers that have this proof of health. */
  private Set<String> better(Member member, Predicate<Member> proof) {
    return peers.stream()
        .filter(peer -> !peer.id().equals(member.id()) && proof.test(peer))
        .map(Member::id)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /**
   * A link has two ends. The member with the most failed links is blamed, and then the next one,
   * until the rest all reach each other. If few members remain, the network itself is at fault.
   */
  private void links() {
    Set<String> rest =
        peers.stream().map(Member::id).collect(Collectors.toCollection(TreeSet::new));
    Map<String, List<Evidence.Link>> failed = new TreeMap<>();
    for (Evidence.Link link : evidence.links()) {
      if (rest.contains(link.from()) && rest.contains(link.to())) {
        failed.computeIfAbsent(link.from(), id -> new ArrayList<>()).add(link);
        failed.computeIfAbsent(link.to(), id -> new ArrayList<>()).add(link);
      }
    }
    Map<String, Evidence.Link> blamed = new LinkedHashMap<>();
    for (String worst = worst(failed); worst != null; worst = worst(failed)) {
      List<Evidence.Link> own = List.copyOf(failed.getOrDefault(worst, List.of()));
      blamed.put(worst, Collections.max(own, Comparator.comparingLong(Evidence.Link::millis)));
      for (Evidence.Link link : own) {
        Objects.requireNonNull(failed.get(link.from())).remove(link);
        Objects.requireNonNull(failed.get(link.to())).remove(link);
      }
    }
    rest.removeAll(blamed.keySet());
    boolean few = rest.size() >= Math.max(2, blamed.size());
    blamed.forEach(
        (member, link) -> {
          String text = link.from() + " does not reach " + link.to() + ": " + brief(link.why());
          boolean sick = few && link.millis() >= evidence.patienceMillis();
          Grade grade = sick ? Grade.SICK : Grade.DOUBTFUL;
          findings.add(new Finding(member, Exclusion.ALL_JOBS, Symptom.LINKS, grade, text, rest));
          if (!few) {
            findings.add(
                new Finding(
                    member, Exclusion.ALL_JOBS, Symptom.LINKS, Grade.SHARED, text, Set.of()));
          }
        });
  }

  /** Of two ends with equally many failed links, one that is excluded already keeps the blame. */
  private @Nullable String worst(Map<String, List<Evidence.Link>> failed) {
    String worst = null;
    int most = 2;
    for (Member member : peers) {
      int weight =
          2 * failed.getOrDefault(member.id(), List.of()).size() + (member.excluded() ? 1 : 0);
      if (weight >= most) {
        worst = member.id();
        most = weight;
      }
    }
    return worst;
  }

  /**
   * A peer must have uploaded something meanwhile. It may have done so just before an outage began,
   * so the store must also have taken the leader's writes while the snapshots were overdue.
   */
  private void snapshots(Member member) {
    member
        .stalls()
        .forEach(
            (job, stall) -> {
              boolean alone =
                  peers.stream().filter(one -> one.stalls().containsKey(job)).count() == 1;
              if (alone
                  && stall.millis() >= evidence.patienceMillis()
                  && evidence.writes().healthyMillis() >= RECOVERY_MILLIS
                  && member.probe(Symptom.STORE).troubleMillis() == 0) {
                Set<String> better = better(member, peer -> uploadsDespite(stall, peer));
                Grade grade = better.isEmpty() ? Grade.SHARED : Grade.SICK;
                findings.add(
                    new Finding(member.id(), job, Symptom.SNAPSHOTS, grade, stall.why(), better));
              }
            });
  }

  private static boolean uploadsDespite(Evidence.Stall stall, Member peer) {
    return peer.uploadedMillis() >= stall.sinceMillis()
        && peer.stalls().values().stream().allMatch(own -> own.millis() == 0);
  }

  /** Only the job's success elsewhere tells a bad agent from a job that fails everywhere. */
  private void failures(Evidence.Failures failures) {
    Set<String> agents = new TreeSet<>(failures.places());
    if (agents.isEmpty() || agents.size() > FAILING_AGENTS) {
      return;
    }
    for (Member member : peers) {
      int count = Collections.frequency(failures.places(), member.id());
      if (count >= FAILURES || (count > 0 && failures.lastChance())) {
        findings.add(
            new Finding(
                member.id(),
                failures.job(),
                Symptom.FAILURES,
                failures.curedElsewhere() ? Grade.SICK : Grade.DOUBTFUL,
                "'%s' failed there %d times, and runs well elsewhere"
                    .formatted(failures.operator(), count),
                better(member, peer -> !agents.contains(peer.id()))));
      }
    }
  }

  private void add(Member member, Symptom symptom, Grade grade, String text, Set<String> better) {
    findings.add(new Finding(member.id(), Exclusion.ALL_JOBS, symptom, grade, text, better));
  }

  private static String brief(String why) {
    return ShortLine.cut(ShortLine.first(why), WHY_CHARS);
  }
}
