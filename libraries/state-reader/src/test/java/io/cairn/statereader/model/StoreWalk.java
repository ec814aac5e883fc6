package io.cairn.statereader.model;

import io.cairn.storage.state.KeyedStateStore;
import io.cairn.storage.state.PendingSnapshot;
import io.cairn.storage.state.database.StateSettings;
import io.cairn.storage.state.database.StoreInternals;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A random life of one operator, on the shipped stores. The walk plays the job, the agents and the
 * coordinator. Each snapshot is restored as late as possible, when its checkpoint is aborted or
 * subsumed, so that everything that follows it has had the chance to harm it.
 *
 * <p>The seed decides when snapshots are finished and uploaded, when materializations run, and when
 * files are compacted by force. RocksDB's own threads and the paced compactions run freely.
 */
final class StoreWalk implements AutoCloseable {
  private static final int MAX_CONCURRENT = 3;

  private final Dice dice;
  private final Case.Counts reached;
  private final HeldWork background = new HeldWork();
  private final Setup setup;

  /** Whether the state begins large enough for paced compactions, which are left to themselves. */
  private final boolean large;

  private final ModelStore store;
  private final Restores restores;
  private final SnapshotForms forms;
  private final Deque<Checkpoint> running = new ArrayDeque<>();
  private List<ModelTask> tasks = new ArrayList<>();
  private Model model = new Model();
  private Checkpoint completed;
  private final AtomicLong nanos = new AtomicLong();
  private long lastId;
  private int attempt = 1;

  // The present load.
  private int changes;
  private int intervalMillis;

  StoreWalk(Path directory, long seed, Case.Counts reached) {
    this.dice = new Dice(seed);
    this.reached = reached;
    this.setup = Setup.draw(dice, nanos::get, background);
    this.large = setup.pacedFileBytes() == StateSettings.MIN_PACED_FILE_BYTES && dice.oneIn(4);
    dice.keysPerGroup = large ? 100 : dice.keysPerGroup;
    this.store = new ModelStore(64 << 10, dice.oneIn(3));
    this.restores = new Restores(directory, dice, reached, store, setup);
    this.forms = new SnapshotForms(reached, setup.changelog());
  }

  void run() throws Exception {
    background.start();
    int parallelism = dice.oneIn(3) ? 2 : 1;
    for (int i = 0; i < parallelism; i++) {
      tasks.add(new ModelTask(restores.newDirectory(), setup.settings(i, parallelism)));
      tasks.get(i).open(setup.kinds());
    }
    int barriers = dice.oneIn(20) ? 60 : 18;
    for (int i = 0; i < barriers; i++) {
      if (large && i < 4) {
        background.during(() -> burst(2_000));
      }
      background.during(i == 0 || dice.oneIn(20) ? this::changeLoad : () -> {});
      for (int step = 0; step < 3; step++) {
        background.during(() -> change(changes));
        meanwhile();
      }
      barrier();
      if (completed != null && dice.oneIn(30)) {
        restart();
      }
    }
    end();
    reached.add(Case.STORE_WAITED_FOR_SNAPSHOT, background.waits() > 0);
  }

  /** A burst or a removal of everything comes first, and then another rate and interval. */
  private void changeLoad() {
    switch (dice.below(4)) {
      case 0 -> tasks.forEach(task -> task.states.forEach(state -> state.clear(model, dice)));
      case 1 -> burst(100);
      case 2 -> burst(1_500);
      default -> {}
    }
    boolean heavy = dice.oneIn(6);
    changes = heavy ? 60 : 1 + dice.below(4);
    dice.valueBytes = heavy ? 600 : List.of(20, 100, 300).get(dice.below(3));
    intervalMillis = List.of(20, 850, 850, 850, 3_000).get(dice.below(5));
  }

  private void burst(int most) {
    int usual = dice.valueBytes;
    dice.valueBytes = 600;
    change(most);
    dice.valueBytes = usual;
  }

  private void change(int most) {
    for (ModelTask task : tasks) {
      for (int left = dice.below(most + 1); left > 0; left--) {
        task.states.get(dice.below(task.states.size())).change(model, dice);
        reached.add(Case.CHANGED_BEFORE_FINISH, !background.isEmpty());
      }
    }
  }

  /** Lets something happen that a task does not do itself. */
  private void meanwhile() throws Exception {
    KeyedStateStore some = tasks.get(dice.below(tasks.size())).store;
    switch (dice.below(8)) {
      case 0, 1 -> background.runOne(dice.oneIn(2));
      case 2 -> {
        Await.until(() -> StoreInternals.isFlushed(some));
        if (!large) {
          StoreInternals.compact(some);
        }
      }
      case 3, 4 -> {
        if (!running.isEmpty()) {
          advance();
        }
      }
      default -> {}
    }
  }

  private void barrier() throws Exception {
    while (running.size() == MAX_CONCURRENT) {
      advance();
    }
    // After one long pause, a task keeps its changelog, and begins the next materialization.
    nanos.addAndGet(TimeUnit.MILLISECONDS.toNanos(dice.oneIn(6) ? 10_000 : intervalMillis));
    dice.now += dice.below(2);
    lastId += 1 + dice.below(4);
    tasks.forEach(task -> task.states.forEach(state -> state.beforeBarrier(model, lastId)));
    Checkpoint checkpoint = new Checkpoint(lastId, model.copy(), dice.oneIn(12));
    checkpoint.base = completed;
    for (ModelTask task : tasks) {
      Path directory = restores.newDirectory();
      background.during(() -> checkpoint.add(task.store.beginSnapshot(directory), background));
    }
    if (dice.oneIn(30)) {
      checkpoint.pending.forEach(PendingSnapshot::cancel);
      reached.add(Case.CANCELLED, true);
      return;
    }
    reached.add(Case.OVERLAPPING_CHECKPOINTS, !running.isEmpty());
    running.add(checkpoint);
  }

  /** Takes the oldest running checkpoint to its end. */
  private void advance() throws IOException {
    Checkpoint checkpoint = running.remove();
    while (!checkpoint.isFinished()) {
      background.runOne(true);
    }
    for (int task = 0; task < checkpoint.parallelism(); task++) {
      forms.taken(task, checkpoint.local(task));
    }
    int fate = dice.below(24);
    if (fate == 0 && completed != null) {
      loseSegments(checkpoint);
    }
    if (fate != 1) {
      store.upload(checkpoint, attempt);
      forms.uploaded(checkpoint, store);
    }
    reached.add(Case.ABORTED_BEFORE_UPLOAD, fate == 1);
    reached.add(Case.ABORTED_AFTER_UPLOAD, fate == 2);
    if (fate == 1 || fate == 2 || checkpoint.isSavepoint) {
      retire(checkpoint);
    } else {
      if (completed != null) {
        retire(completed);
      }
      completed = checkpoint;
      restores.copy(checkpoint);
    }
    List<Checkpoint> needed = new ArrayList<>();
    needed.add(completed);
    running.forEach(later -> needed.add(later.base));
    needed.removeIf(Objects::isNull);
    long unused = store.keepOnly(needed);
  }

  /** The store loses all files, so the next checkpoints have no base. */
  private void loseSegments(Checkpoint next) throws IOException {
    retire(completed);
    completed = null;
    next.base = null;
    running.forEach(later -> later.base = null);
    long unused = store.keepOnly(List.of());
    reached.add(Case.LOST_SEGMENTS, true);
  }

  private void retire(Checkpoint checkpoint) throws IOException {
    restores.check(checkpoint);
    checkpoint.deleteLocal(store.appends);
  }

  /** Stops the tasks. The snapshots that they have finished by then can still be uploaded. */
  private void stop() throws Exception {
    background.during(() -> tasks.forEach(ModelTask::close));
    tasks.clear();
    background.runAll();
  }

  private void restart() throws Exception {
    stop();
    running.removeIf(one -> one.finished.stream().anyMatch(Checkpoint::isCancelled));
    while (!running.isEmpty()) {
      advance();
    }
    store.endAttempt(attempt++);
    forms.restarted();
    reached.add(Case.RESTARTED, true);
    if (completed == null) {
      model = new Model();
      tasks.add(new ModelTask(restores.newDirectory(), setup.settings(0, 1)));
      tasks.get(0).open(setup.kinds());
      return;
    }
    boolean rescales = dice.oneIn(2);
    reached.add(Case.RESCALED, rescales);
    model = completed.model.copy();
    tasks =
        restores.open(
            completed, rescales ? restores.otherParallelism(completed) : completed.parallelism());
  }

  private void end() throws Exception {
    Model found = new Model();
    background.during(() -> tasks.forEach(task -> task.states.forEach(one -> one.read(found))));
    model.assertIs(found);
    while (!running.isEmpty()) {
      advance();
    }
    if (completed != null) {
      retire(completed);
    }
  }

  @Override
  public void close() {
    background.runAll();
    tasks.forEach(ModelTask::close);
    background.close();
    store.close();
    setup.resources().close();
  }
}
