package io.cairn.statereader.model;

import io.cairn.storage.state.database.StateResources;
import io.cairn.storage.state.database.StateSettings;
import io.cairn.storage.state.value.ChangelogSettings;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/**
 * The states and the limits of one walk. The limits are tiny, so that little data passes them.
 *
 * @param pacedFileBytes with the smaller value, a state of 128 KiB is large and has paced
 *     compactions
 */
record Setup(
    List<Kind> kinds,
    StateResources resources,
    int smallStateBytes,
    long pacedFileBytes,
    ChangelogSettings changelog) {
  /** Most walks have a few kinds of state, which keeps them quick and lets a state be tiny. */
  static Setup draw(Dice dice, LongSupplier nanoClock, Executor background) {
    List<Kind> kinds = new ArrayList<>(List.of(Kind.values()));
    Collections.shuffle(kinds, dice.random);
    return new Setup(
        List.copyOf(kinds.subList(0, dice.oneIn(16) ? kinds.size() : 1 + dice.below(3))),
        // The smaller write buffers are flushed between two barriers too.
        new StateResources(8 << 20, dice.oneIn(4) ? 1 << 20 : 32 << 20),
        List.of(0, 2 << 10, 2 << 10, 16 << 10).get(dice.below(4)),
        dice.oneIn(2) ? StateSettings.MIN_PACED_FILE_BYTES : 256 << 10,
        // A barrier flushes after more changes than an eighth of this size.
        new ChangelogSettings(dice.oneIn(2) ? 8 << 10 : 32 << 10, nanoClock, background));
  }

  StateSettings settings(int instance, int parallelism) {
    return StateSettings.of(resources, Model.GROUPS, instance, parallelism)
        .withSmallStateBytes(smallStateBytes)
        .withPacedFileBytes(pacedFileBytes)
        .withChangelog(changelog);
  }
}
