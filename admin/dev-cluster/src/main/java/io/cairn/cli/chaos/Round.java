package io.cairn.cli.chaos;

import java.util.List;
import java.util.Optional;

/**
 * The job once, on the cluster.
 *
 * @param millis from its submission until all was committed
 * @param stillMillis the longest time in which nothing was committed
 * @param blows what was done meanwhile
 * @param wrong how its output differs, or why it did not come to its end; empty: it is exact
 */
record Round(long millis, long stillMillis, List<Struck> blows, Optional<String> wrong) {

  /**
   * A blow that was dealt.
   *
   * @param atMillis since the job's submission
   */
  record Struck(Blow blow, long atMillis) {}
}
