package io.cairn.process.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class PrivateTextTest {
  @Test
  void aViewerSeesThePublicRangesAndAnAdminSeesAll() {
    String marked = PrivateText.of("key 42 has no state", List.of(0, 4, 6, 19));

    assertEquals("key … has no state", PrivateText.forViewer(marked));
    assertEquals("key 42 has no state", PrivateText.plain(marked));
    assertEquals(List.of(0, 4, 6, 19), PrivateText.publicRanges(marked));
    assertEquals(List.of(), PrivateText.publicRanges("key 42 has no state"));
  }

  @Test
  void aRecordCannotEndAPrivatePart() {
    String text = "a" + PrivateText.END + "secret" + PrivateText.BEGIN;

    assertEquals("…", PrivateText.forViewer(PrivateText.of(text, List.of())));
  }

  @Test
  void rangesThatMakeNoSenseShowNothing() {
    assertEquals("…", PrivateText.forViewer(PrivateText.of("secret", List.of(9, 12, 4, -1, 3))));
  }

  @Test
  void ofAnOlderReleasesTextOnlyTheClassOfTheExceptionIsShown() {
    assertEquals(
        "ledger/0 failed: Ledger.Overdrawn: …",
        PrivateText.forViewer("ledger/0 failed: Ledger.Overdrawn: account 4711"));
    assertEquals("agent a1 was lost", PrivateText.forViewer("agent a1 was lost"));
    String known = "ledger/0 failed: " + PrivateText.of("no slot", List.of(0, 7));
    assertEquals("ledger/0 failed: no slot", PrivateText.forViewer(known));
  }

  @Test
  void hidingTwiceHidesNoMore() {
    String once =
        PrivateText.hidden("a/0 failed: " + PrivateText.of("x: 1; y", List.of(0, 3, 4, 7)));

    assertEquals("a/0 failed: x: …; y", PrivateText.forViewer(once));
  }

  /** The private parts consist of digits, and everything else of letters. */
  @Test
  void noShorteningRevealsAPrivatePart() {
    int endingsKept = 0;
    for (long seed = 1; seed <= 3_000; seed++) {
      Random random = new Random(seed);
      StringBuilder text = new StringBuilder("task: ");
      for (int part = random.nextInt(6); part >= 0; part--) {
        String secret = "1".repeat(1 + random.nextInt(90)) + (random.nextBoolean() ? ": 22" : "");
        String open = "a".repeat(random.nextInt(90)) + (random.nextBoolean() ? ": bb" : "");
        text.append(PrivateText.of(open + secret, List.of(0, open.length())));
      }
      String stored = text.substring(0, 1 + random.nextInt(text.length()));
      String brief = ShortLine.cut(stored, 20 + random.nextInt(150));
      String shown = PrivateText.forViewer(brief);

      assertFalse(shown.contains("1") || shown.contains("2"), "seed " + seed + ": " + shown);
      endingsKept += PrivateText.plain(brief).contains("…: 22") ? 1 : 0;
    }
    assertTrue(endingsKept > 10, endingsKept + " lines kept a private ending");
  }

  @Test
  void theWordingOfAClassIsPublicAndWhatItInsertsIsNot() {
    String value = String.valueOf(new Random(1).nextLong());
    SafePhrases own = SafePhrases.ofClass(getClass().getName());

    assertEquals(
        "the account … is closed",
        PrivateText.forViewer(own.mark("the account " + value + " is closed")));
    assertEquals(
        "the limit is … for now",
        PrivateText.forViewer(own.mark("the limit is %s for now".formatted(value))));
    assertEquals(List.of(), SafePhrases.ofClass("java.lang.Integer").publicRanges("radix "));
  }
}
