package io.cairn.coordinator.admin.views;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.cairn.coordinator.http.Json;
import io.cairn.coordinator.replication.Await;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** What is kept is of the parts that were given, and of no others. */
final class JsonCacheTest {
  private final JsonCache kept = new JsonCache(1_000);
  private final Object part = new Object();

  private record Two(Object one, @Nullable Object other) implements JsonCache.Inputs {}

  private record Many(List<Two> all) implements JsonCache.Inputs {}

  /** What the view says when it is made now. */
  private Object says = 1;

  private final JsonCache.View<Two> view = new JsonCache.View<>(inputs -> says);
  private final JsonCache.View<Many> ofMany = new JsonCache.View<>(inputs -> says);

  private Json ask(String what, Two inputs, Object now) {
    says = now;
    return kept.of(view, what, inputs);
  }

  private Json ask(String what, Object now) {
    return ask(what, new Two(part, null), now);
  }

  @Test
  void aViewIsMadeOnceForTheSameInputs() {
    Json made = ask("view", Map.of("a", 1));
    assertEquals("{\"a\":1}", made.toString());
    assertSame(made, ask("view", "never"));
  }

  @Test
  void anEqualInputThatIsAnotherObjectCountsAsChanged() {
    String one = new String("part"); // its identity is what this is about
    String two = new String("part");
    assertEquals("1", ask("view", new Two(one, null), 1).toString());
    assertEquals("2", ask("view", new Two(two, null), 2).toString());
    assertEquals("3", ask("view", new Two(two, one), 3).toString());
    assertEquals("3", ask("view", new Two(two, one), 4).toString());
  }

  @Test
  void inputsInListsAreComparedOneByOne() {
    assertEquals("1", kept.of(ofMany, "", new Many(List.of(new Two(part, null)))).toString());
    says = 2;
    assertEquals("1", kept.of(ofMany, "", new Many(List.of(new Two(part, null)))).toString());
    assertEquals("2", kept.of(ofMany, "", new Many(List.of(new Two(part, part)))).toString());
  }

  @Test
  void differentViewsOfTheSameInputsDoNotMix() {
    assertEquals("1", ask("one", 1).toString());
    assertEquals("2", ask("two", 2).toString());
    assertEquals("1", ask("one", 3).toString());
    says = 4;
    JsonCache.View<Two> other = new JsonCache.View<>(inputs -> says);
    assertEquals("4", kept.of(other, "one", new Two(part, null)).toString());
  }

  @Test
  void whatWasNotAskedForLongestGoesFirst() {
    String half = "x".repeat(450);
    Json first = ask("first", half);
    ask("second", half);
    assertSame(first, ask("first", "never"));
    ask("third", half);
    assertSame(first, ask("first", "never"));
    assertEquals("7", ask("second", 7).toString());
  }

  @Test
  void whatIsLargerThanTheBoundIsMadeEachTime() {
    String large = "x".repeat(1_001);
    Json first = ask("large", large);
    assertNotSame(first, ask("large", large));
    assertEquals("8", ask("small", 8).toString());
    assertEquals("8", ask("small", "never").toString());
  }

  @Test
  void whatIsKeptIsPartOfOthersAsItIs() {
    Json inner = ask("inner", Map.of("name", "é\"\n"));
    assertEquals("{\"name\":\"é\\\"\\n\"}", inner.toString());
    assertEquals("{\"a\":" + inner + "}", Json.of(Map.of("a", inner)).toString());
    assertEquals("[" + inner + "," + inner + "]", Json.of(List.of(inner, inner)).toString());
  }

  @Test
  void theAnswerAboutSomethingThatIsGoneIsDropped() {
    Object lasting = new Object();
    var unused = kept.of(view, "lasting", new Two(lasting, null));
    long one = kept.bytes();
    unused = kept.of(view, "gone", new Two(new Object(), null));
    Await.until(
        "the entry is dropped",
        () -> {
          System.gc();
          var replaced = kept.of(view, "lasting", new Two(lasting, new Object()));
          return kept.bytes() == replaced.length();
        });
    assertEquals(one, kept.bytes());
  }
}
