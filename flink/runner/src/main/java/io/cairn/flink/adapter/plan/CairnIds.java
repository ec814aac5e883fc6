package io.cairn.flink.adapter.plan;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Derives the names that Cairn shows and stores from Flink's names.
 *
 * <p>Cairn stores a vertex's state under the vertex's id. State that gets another id must be copied
 * entry by entry, so the id should change as rarely as possible. Two different chains must never
 * get the same one. The id is made from one operator of the chain: the first one with a uid, or
 * else the head. The id begins with the words of that operator's uid, or of its name if it has no
 * uid. The id ends with the first digits of the operator's {@code OperatorID}.
 *
 * <p>Ids are public. SQL can name an operator after its whole plan, whose literals may be a salt or
 * a customer's number, so the words end where the details of a plan begin.
 */
public final class CairnIds {
  /** Cairn's limit for the id of an operator and for the name of a job. */
  private static final int MAX_LENGTH = 64;

  /**
   * The maximum length of the words in a vertex's id. It keeps the columns of {@code cairn job
   * show} narrow.
   */
  private static final int MAX_WORDS_LENGTH = 40;

  /**
   * The number of hexadecimal digits at the end of a vertex's id. Even if all 255 vertices of a job
   * had the same words, two ids would collide in only one of 130,000 jobs.
   */
  private static final int HASH_DIGITS = 8;

  /** Matches the details in a name of SQL, such as {@code (select=[id])} after {@code Calc}. */
  private static final Pattern DETAILS = Pattern.compile("\\(\\w+=\\[.*", Pattern.DOTALL);

  private CairnIds() {}

  /**
   * Returns the id of the chain with these operators, of which the first is the head.
   *
   * @param former the chains whose state the job takes over. Up to release 0.6.0, their ids
   *     included the details of a plan. Such an id is kept, so that its state need not move.
   */
  static String vertexId(List<ChainedOperator> operators, FormerChains former) {
    ChainedOperator anchor =
        operators.stream()
            .filter(operator -> operator.uid().isPresent())
            .findFirst()
            .orElse(operators.get(0));
    // SQL numbers its operators, as in Calc[7], with a counter that depends on earlier statements.
    String name = anchor.uid().orElse(anchor.name().replaceAll("\\[\\d+]", ""));
    String whole = id(name, anchor);
    return anchor.uid().isPresent() || former.has(whole) ? whole : id(publicName(name), anchor);
  }

  /** Returns an operator's name without the details of a plan, so that a viewer may see it. */
  public static String publicName(String flinkName) {
    return DETAILS.matcher(flinkName).replaceFirst("");
  }

  private static String id(String name, ChainedOperator anchor) {
    return words(name, MAX_WORDS_LENGTH, "operator")
        + "-"
        + anchor.id().toHexString().substring(0, HASH_DIGITS);
  }

  /** Returns whether the id of a chain was made from this operator. */
  static boolean isNamedAfter(String vertexId, ChainedOperator operator) {
    return vertexId.endsWith("-" + operator.id().toHexString().substring(0, HASH_DIGITS));
  }

  /** Returns whether other jobs are likely to get the same name, because Flink's says nothing. */
  public static boolean isAnonymous(String flinkName) {
    return flinkName.matches("Flink (Streaming|Exec Table) Job")
        || flinkName.codePoints().anyMatch(c -> c > 'z' && Character.isLetterOrDigit(c));
  }

  /** Returns a name of the job that Cairn accepts. */
  public static String jobName(String flinkName) {
    return words(flinkName.replace("default_catalog.default_database.", ""), MAX_LENGTH, "flink");
  }

  private static String words(String name, int maxLength, String otherwise) {
    String words =
        name.replaceAll("(?<=[a-z0-9])(?=[A-Z])", "-")
            .toLowerCase(Locale.ROOT)
            .replaceAll("[^a-z0-9]+", "-")
            .replaceFirst("^-", "");
    words = words.substring(0, Math.min(maxLength, words.length())).replaceFirst("-$", "");
    return words.isEmpty() ? otherwise : words;
  }
}
