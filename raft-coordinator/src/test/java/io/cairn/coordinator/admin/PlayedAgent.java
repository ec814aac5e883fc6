package io.cairn.coordinator.admin;

import io.cairn.coordinator.inspection.KeyLookups;
import io.cairn.coordinator.inspection.TapEntry;
import io.cairn.coordinator.state.value.AgentId;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** The agent a1 of an {@link AdminFixture}, as far as taps and key look-ups concern it. */
final class PlayedAgent implements AutoCloseable {
  static final AgentId ID = new AgentId("a1");
  static final KeyLookups.Answer FOUND =
      new KeyLookups.Answer(
          """
          {"operator":"out","key":"private-key","found":true,"checkpoint":99,
           "states":[{"name":"total","value":[12345678901234567.890,"private-value"]}]}""",
          "",
          "");

  final List<KeyLookups.Question> asked = new CopyOnWriteArrayList<>();
  volatile Function<KeyLookups.Question, KeyLookups.Answer> answers = question -> FOUND;
  private final AdminFixture admin;
  private final ScheduledExecutorService heartbeats = Executors.newSingleThreadScheduledExecutor();

  PlayedAgent(AdminFixture admin) {
    this.admin = admin;
    var unused = heartbeats.scheduleWithFixedDelay(this::beat, 0, 2, TimeUnit.MILLISECONDS);
  }

  private void beat() {
    KeyLookups lookups = admin.progress.keys();
    lookups
        .next(ID)
        .ifPresent(
            next -> {
              asked.add(next.question());
              lookups.answered(next.number(), ID, answers.apply(next.question()));
            });
  }

  void sample(String tap, TapEntry.Kind kind, String content) {
    TapEntry entry = new TapEntry(1_000, 1, "late", OptionalLong.of(7), kind, content);
    admin.progress.taps().sampled(tap, ID, List.of(entry));
  }

  @Override
  public void close() {
    heartbeats.shutdownNow();
  }
}
