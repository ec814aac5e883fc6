package io.cairn.agent.session;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Decides which coordinator addresses an agent tries, and when, until it has found the leader. Each
 * address has its own schedule, so a coordinator that hangs does not delay the others. A
 * coordinator that knows no leader withholds its answer until a leader is elected. If a coordinator
 * answers with the leader's address, that address is tried at once.
 *
 * <p>This class does no I/O and is not thread-safe. All times are milliseconds of a monotonic
 * clock.
 */
public final class LeaderSearch {

  /**
   * The pause after the leader is lost. An election rarely takes less time than this. If many
   * agents connected during the election, they would slow it down.
   */
  static final long ELECTION_MILLIS = 100;

  /** The first pause before the same address is tried again. */
  static final long FIRST_PAUSE_MILLIS = 25;

  /**
   * Pauses double up to this limit, so 3 coordinators get at most 40 connection attempts a second
   * from this agent.
   */
  static final long MAX_PAUSE_MILLIS = 75;

  /**
   * After this long without a leader, an agent retries less often, so that many agents together do
   * not overload the coordinators.
   */
  static final long PATIENCE_MILLIS = 30_000;

  static final long SLOW_PAUSE_MILLIS = 250;

  /**
   * The pause after a coordinator has replied that it is overloaded or that it cannot read the
   * agent's hello message.
   */
  static final long REFUSED_PAUSE_MILLIS = 1_000;

  /**
   * How long to wait for an answer on an open connection before trying again. The coordinator may
   * be waiting for a leader, or its machine may be gone.
   */
  static final long ANSWER_MILLIS = 2_000;

  /**
   * After this many unanswered attempts, the timeout doubles with each further attempt, because the
   * coordinator may be alive but too busy. The first attempts keep the short timeout, so that an
   * agent whose network was briefly down reconnects before its lease expires.
   */
  static final int UNANSWERED_ATTEMPTS = 3;

  static final long MAX_ANSWER_MILLIS = 16_000;

  /** A search in a healthy cluster ends within this time. */
  static final long QUICK_MILLIS = 500;

  /** The interval at which a warning is logged while no leader is found. */
  static final long WARNING_MILLIS = 10_000;

  private static final class Candidate {
    boolean pending;
    long notBefore;
    long pause = FIRST_PAUSE_MILLIS;
    long answer = ANSWER_MILLIS;
    int unanswered;
  }

  private final List<String> configured;
  private final Map<String, Candidate> candidates = new LinkedHashMap<>();

  /**
   * While the search looks for a successor to an unresponsive leader, this is that leader's
   * address. Otherwise it is empty.
   */
  private String beside = "";

  private long searchingSince;
  private long slowFrom;
  private long warningDue;

  /**
   * Creates a search among the given addresses.
   *
   * @param configured the coordinators' addresses from the configuration; they are never forgotten
   * @param remembered the coordinators' addresses that an earlier run of the agent has learnt
   */
  public LeaderSearch(Collection<String> configured, Collection<String> remembered) {
    this.configured = List.copyOf(configured);
    configured.forEach(this::candidate);
    remembered.forEach(this::candidate);
  }

  /**
   * Sets the cluster's current members. From now on, only these addresses and the configured
   * addresses are tried.
   */
  public void members(Collection<String> addresses) {
    candidates.keySet().removeIf(a -> !addresses.contains(a) && !configured.contains(a));
    addresses.forEach(this::candidate);
  }

  /** Begins a search in which every address may be tried at once. */
  public void begin(long nowMillis) {
    begin(nowMillis, "", nowMillis + PATIENCE_MILLIS);
    warningDue = nowMillis + WARNING_MILLIS;
  }

  /**
   * Begins a search after the leader was lost. The search first pauses for about as long as an
   * election takes.
   */
  public void beginAfterLoss(long nowMillis) {
    begin(nowMillis);
    candidates.values().forEach(each -> each.notBefore = nowMillis + ELECTION_MILLIS);
  }

  /**
   * Begins a search while the agent still has a session with a leader that does not respond. That
   * leader may have been replaced. This search skips that leader, slows down after the first
   * attempts, and logs no warnings.
   */
  public void beginBeside(String leader, long nowMillis) {
    begin(nowMillis, leader, nowMillis);
    warningDue = Long.MAX_VALUE;
  }

  private void begin(long nowMillis, String leader, long slow) {
    beside = leader;
    searchingSince = nowMillis;
    slowFrom = slow;
    for (Candidate candidate : candidates.values()) {
      candidate.pending = false;
      candidate.notBefore = nowMillis;
      candidate.pause = FIRST_PAUSE_MILLIS;
    }
  }

  /** Returns the addresses to try now. They count as pending until their result is reported. */
  public List<String> dial(long nowMillis) {
    List<String> due = new ArrayList<>();
    candidates.forEach(
        (address, candidate) -> {
          if (candidate.notBefore <= nowMillis && !address.equals(beside)) {
            // An address that is due while it is still pending has not answered in time.
            candidate.unanswered = candidate.pending ? candidate.unanswered + 1 : 0;
            candidate.answer =
                candidate.unanswered < UNANSWERED_ATTEMPTS
                    ? ANSWER_MILLIS
                    : Math.min(MAX_ANSWER_MILLIS, 2 * candidate.answer);
            candidate.pending = true;
            candidate.notBefore = nowMillis + candidate.answer;
            due.add(address);
          }
        });
    return due;
  }

  /** Notes that an attempt has failed, or that the coordinator is not the leader. */
  public void failed(String address, long nowMillis) {
    Candidate candidate = candidates.get(address);
    if (candidate == null || !candidate.pending) {
      return;
    }
    candidate.pending = false;
    candidate.notBefore = nowMillis + candidate.pause;
    candidate.pause =
        nowMillis < slowFrom ? Math.min(MAX_PAUSE_MILLIS, 2 * candidate.pause) : SLOW_PAUSE_MILLIS;
  }

  /** Notes that a coordinator has refused the agent for a temporary reason. */
  public void refused(String address, long nowMillis) {
    Candidate candidate = candidate(address);
    candidate.pending = false;
    candidate.notBefore = nowMillis + REFUSED_PAUSE_MILLIS;
  }

  /** Notes that a coordinator has named the leader, or has said that it knows none. */
  public void redirected(String address, String leader, long nowMillis) {
    if (!leader.isEmpty()) {
      slowDown(address, nowMillis);
    }
    hinted(leader, nowMillis);
  }

  /**
   * Postpones the next attempt at this address, because another one promises more. The longer the
   * search has lasted, the longer is the pause. A slow search means that the coordinators are busy,
   * and the connections of many agents would keep them from their work.
   */
  void slowDown(String address, long nowMillis) {
    Candidate candidate = candidates.get(address);
    long lasts = nowMillis - searchingSince;
    if (candidate != null && !candidate.pending && lasts > QUICK_MILLIS) {
      candidate.notBefore = nowMillis + Math.min(ANSWER_MILLIS, lasts / 2);
    }
  }

  /**
   * Notes that another coordinator has named this address as the leader. A new address is tried at
   * once. A known address is tried within {@link #FIRST_PAUSE_MILLIS}. That short pause prevents a
   * busy loop if two coordinators name each other as the leader.
   */
  public void hinted(String address, long nowMillis) {
    if (address.isEmpty()) {
      return;
    }
    Candidate candidate = candidates.get(address);
    if (candidate == null) {
      candidate(address).notBefore = nowMillis;
    } else if (!candidate.pending) {
      candidate.notBefore = Math.min(candidate.notBefore, nowMillis + FIRST_PAUSE_MILLIS);
    }
  }

  /** Returns whether a warning about the missing leader is due, and schedules the next one. */
  public boolean isWarningDue(long nowMillis) {
    if (nowMillis < warningDue) {
      return false;
    }
    warningDue = nowMillis + WARNING_MILLIS;
    return true;
  }

  /**
   * Returns the text of the warning about the missing leader. It says how long the search has
   * lasted and which addresses it has tried.
   */
  public String warning(long nowMillis) {
    long seconds = (nowMillis - searchingSince) / 1000;
    return "no leader found for " + seconds + " s among " + addresses();
  }

  /** Returns all addresses that are tried, the configured ones first. */
  public List<String> addresses() {
    return List.copyOf(candidates.keySet());
  }

  private Candidate candidate(String address) {
    return candidates.computeIfAbsent(address, a -> new Candidate());
  }
}
