package io.cairn.nexmark;

import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * Gives events as much text as those of the public suite nexmark/nexmark have, and text that
 * compresses as badly. There, filler is cut from 1 MiB of random letters. A bid has 54 to 82
 * letters of filler and one URL of 50 to 75 characters for each channel.
 */
final class FullText {
  private static final int DESCRIPTION_LETTERS = 430;
  private static final int PERSON_LETTERS = 150;
  private static final int BID_LETTERS = 68;
  private static final int URL_LETTERS = 12;
  private static final String LETTERS = letters(1 << 20);

  private final Map<String, String> urls = new HashMap<>();

  private static String letters(int count) {
    return new String(new SplittableRandom(1).ints(count, 'a', 'z' + 1).toArray(), 0, count);
  }

  /** Returns letters whose number differs from the mean by at most a fifth. */
  private static String filler(long seed, int mean) {
    SplittableRandom random = new SplittableRandom(~seed);
    int length = mean - mean / 5 + random.nextInt(2 * (mean / 5) + 1);
    int from = random.nextInt(LETTERS.length() - length);
    return LETTERS.substring(from, from + length);
  }

  String ofPerson(long event) {
    return filler(event, PERSON_LETTERS);
  }

  String ofAuction(long event) {
    return filler(event, DESCRIPTION_LETTERS);
  }

  String ofBid(long event) {
    return filler(event, BID_LETTERS);
  }

  String urlOf(String channel) {
    return urls.computeIfAbsent(
        channel,
        name ->
            "https://auctions.example/%s/%s/offer.html?page=1"
                .formatted(name, filler(name.hashCode(), URL_LETTERS)));
  }
}
