package io.cairn.coordinator.sickness;

import io.cairn.coordinator.sickness.Evidence.Member;
import io.cairn.coordinator.sickness.Finding.Grade;
import io.cairn.coordinator.state.member.Exclusion;
import io.cairn.coordinator.state.member.Symptom;
import io.cairn.process.ShortLine;
import io.cairn.process.health.Reading;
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
import org.jspecify.annotations.Nullable;

/**
 * The pure function that decides which members are sick. Every kind of evidence is judged by the
 * same two questions: has the trouble lasted, and have the member's peers been free of it? What
 * troubles the peers too is the fault of the store, the network or the job. Evidence that a job can
 * cause counts only for that job.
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

  private static final int WHY_CHARS = 200;

  private final Evidence evidence;
  private final List<Finding> findings = new ArrayList<>();

  private Judgement(Evidence evidence) {
    this.evidence = evidence;
  }

  /** Returns the findings. Those from a member's own probes come before the suspicions. */
  public static List<Finding> of(Evidence evidence) {
    Judgement judgement = new Judgement(evidence);
    for (Member member : evidence.members()) {
      judgement.probe(member, Symptom.DISK, "its disk fails: ");
      judgement.probe(member, Symptom.STORE, "it cannot use the blob store: ");
      judgement.probe(member, Symptom.THREADS, "");
      if (member.full()) {
        judgement.add(
            member.id(), Exclusion.ALL_JOBS, Symptom.SPACE, Grade.DOUBTFUL, "its disk is full");
      }
    }
    judgement.links();
    evidence.members().forEach(judgement::snapshots);
    evidence.failures().forEach(judgement::failures);
    return judgement.findings;
  }

  private void probe(Member member, Symptom symptom, String what) {
    Reading own = member.probe(symptom);
    if (own.troubleMillis() == 0) {
      return;
    }
    String text = what + brief(own.why());
    boolean lasts = own.failingMillis() >= evidence.patienceMillis();
    long sinceMillis = Math.min(RECOVERY_MILLIS, own.troubleMillis() + HEALTHY_BEFORE_MILLIS);
    if (!isShared(member, peer -> peer.probe(symptom).healthyMillis() >= sinceMillis)) {
      add(member.id(), Exclusion.ALL_JOBS, symptom, lasts ? Grade.SICK : Grade.DOUBTFUL, text);
    } else if (lasts) {
      add(member.id(), Exclusion.ALL_JOBS, symptom, Grade.SHARED, text);
    }
  }

  /** Returns false only if the member has peers, and at least half of them are healthy. */
  private boolean isShared(Member member, Predicate<Member> healthy) {
    long well =
        evidence.members().stream()
            .filter(peer -> !peer.id().equals(member.id()) && healthy.test(peer))
            .count();
    return well == 0 || 2 * well < evidence.members().size() - 1;
  }

  /**
   * A link has two ends. The member with the most failed links is blamed, and then the next one,
   * until the rest all reach each other. If few members remain, the network itself is at fault.
   */
  private void links() {
    Map<String, List<Evidence.Link>> failed = new TreeMap<>();
    for (Evidence.Link link : evidence.links()) {
      failed.computeIfAbsent(link.from(), id -> new ArrayList<>()).add(link);
      failed.computeIfAbsent(link.to(), id -> new ArrayList<>()).add(link);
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
    int rest = evidence.members().size() - blamed.size();
    boolean few = rest >= Math.max(2, blamed.size());
    blamed.forEach(
        (member, link) -> {
          String text = link.from() + " does not reach " + link.to() + ": " + brief(link.why());
          boolean sick = few && link.millis() >= evidence.patienceMillis();
          add(member, Exclusion.ALL_JOBS, Symptom.LINKS, sick ? Grade.SICK : Grade.DOUBTFUL, text);
          if (!few) {
            add(member, Exclusion.ALL_JOBS, Symptom.LINKS, Grade.SHARED, text);
          }
        });
  }

  /** Of two ends with equally many failed links, one that is excluded already keeps the blame. */
  private @Nullable String worst(Map<String, List<Evidence.Link>> failed) {
    String worst = null;
    int most = 2;
    for (Member member : evidence.members()) {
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
   * The peers may have finished their uploads just before an outage began. So the store must also
   * have taken the leader's writes while the snapshots were overdue.
   */
  private void snapshots(Member member) {
    long patience = evidence.patienceMillis();
    member
        .stalls()
        .forEach(
            (job, stall) -> {
              boolean alone =
                  evidence.members().size() > 1
                      && evidence.members().stream()
                              .filter(one -> one.stalls().containsKey(job))
                              .count()
                          == 1;
              if (alone
                  && stall.failingMillis() >= patience
                  && evidence.writes().healthyMillis() >= RECOVERY_MILLIS
                  && member.probe(Symptom.STORE).troubleMillis() == 0) {
                add(member.id(), job, Symptom.SNAPSHOTS, Grade.SICK, stall.why());
              }
            });
  }

  /** Only the job's success elsewhere tells a bad agent from a job that fails everywhere. */
  private void failures(Evidence.Failures failures) {
    Set<String> agents = new TreeSet<>(failures.places());
    for (String agent : agents.size() > FAILING_AGENTS ? Set.<String>of() : agents) {
      int count = Collections.frequency(failures.places(), agent);
      if (count >= FAILURES || failures.lastChance()) {
        add(
            agent,
            failures.job(),
            Symptom.FAILURES,
            failures.curedElsewhere() ? Grade.SICK : Grade.DOUBTFUL,
            "'%s' failed there %d times, and runs well elsewhere"
                .formatted(failures.operator(), count));
      }
    }
  }

  private void add(String member, long job, Symptom symptom, Grade grade, String text) {
    findings.add(new Finding(member, job, symptom, grade, text));
  }

  private static String brief(String why) {
    return ShortLine.cut(ShortLine.first(why), WHY_CHARS);
  }
}
