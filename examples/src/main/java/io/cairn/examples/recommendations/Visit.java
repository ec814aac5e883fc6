package io.cairn.examples.recommendations;

/** A visit to a page. */
public record Visit(String visitor, String page) {
  private static final int VISITORS = 500;
  private static final int TOPICS = 5;
  private static final int PAGES_OF_TOPIC = 8;

  /** One in this many visits goes to a random topic instead of the visitor's own. */
  private static final int CURIOUS = 5;

  /**
   * Generates a visit, always the same one for the same number. Each visitor mostly reads the pages
   * of one topic, and the first pages of a topic are read most.
   */
  static Visit ofNumber(long number) {
    long random = mixed(number);
    int visitor = (int) Long.remainderUnsigned(random, VISITORS);
    long choice = random >>> 16 & 0xFFFF;
    long topic = choice % CURIOUS == 0 ? choice / CURIOUS % TOPICS : visitor % TOPICS;
    long page = Math.min(random >>> 32 & 7, random >>> 40 & 7) % PAGES_OF_TOPIC;
    return new Visit("visitor-" + visitor, "topic-" + topic + "/page-" + page);
  }

  private static long mixed(long value) {
    long bits = value * 0x9E3779B97F4A7C15L;
    bits = (bits ^ bits >>> 30) * 0xBF58476D1CE4E5B9L;
    bits = (bits ^ bits >>> 27) * 0x94D049BB133111EBL;
    return bits ^ bits >>> 31;
  }
}
