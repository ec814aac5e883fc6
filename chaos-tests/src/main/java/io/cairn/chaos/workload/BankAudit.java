package io.cairn.chaos.workload;

import io.cairn.agent.task.exchange.InFlightRecords;
import io.cairn.api.Serializers;
import io.cairn.api.ValueState;
import io.cairn.chaos.check.CheckpointReader;
import io.cairn.storage.state.KeyedStateStore;
import io.cairn.storage.state.database.StateResources;
import io.cairn.storage.state.database.StateSettings;
import io.cairn.storage.state.value.KeyGroups;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Adds up all accounts of the {@link Bank} job in a restored checkpoint. The job only transfers
 * money between accounts, so the total must never change. One operator of the job debits the
 * accounts, and another credits them. This class is not thread-safe.
 */
final class BankAudit implements CheckpointReader.Audit {
  /** The default number of key groups. The bank job does not change it. */
  private static final int KEY_GROUPS = 128;

  private static final long MEMORY_BYTES = 32L << 20;

  /** The number of accounts in an operator's state, and the money in them. */
  record Sum(long accounts, long money) {
    Sum plus(Sum other) {
      return new Sum(accounts + other.accounts, money + other.money);
    }
  }

  private long audited;

  long audited() {
    return audited;
  }

  @Override
  public Optional<String> problem(Map<String, Path> restored) throws IOException {
    Sum give = new Sum(0, 0);
    Sum take = new Sum(0, 0);
    try (StateResources resources = new StateResources(MEMORY_BYTES, MEMORY_BYTES / 2)) {
      for (Map.Entry<String, Path> task : restored.entrySet()) {
        String[] name = task.getKey().split("/", -1);
        int instance = Integer.parseInt(name[name.length - 1]);
        if (name[0].equals(Bank.GIVE)) {
          give = give.plus(sum(resources, task.getValue(), instance, Bank.GIVING));
        } else if (name[0].equals(Bank.TAKE)) {
          take = take.plus(sum(resources, task.getValue(), instance, Bank.TAKEN));
        }
      }
    }
    audited++;
    return problem(give, take);
  }

  /**
   * Checks the total. An account that has never been debited has no state yet, and counts with its
   * initial balance.
   */
  static Optional<String> problem(Sum give, Sum take) {
    long untouched = (Bank.ACCOUNTS - give.accounts) * Bank.INITIAL;
    long total = give.money + untouched + take.money;
    return total == Bank.TOTAL
        ? Optional.empty()
        : Optional.of("the accounts hold %d together, not %d".formatted(total, Bank.TOTAL));
  }

  private static Sum sum(StateResources resources, Path directory, int instance, String name)
      throws IOException {
    StateSettings settings = StateSettings.of(resources, KEY_GROUPS, instance, Bank.PARALLELISM);
    try (KeyedStateStore store = KeyedStateStore.open(directory, settings)) {
      store.declareKeys(Serializers.longs().schema());
      ValueState<Long> money = store.value(name, Serializers.longs());
      long[] found = {0, 0};
      // An unaligned checkpoint also holds transfers that were in flight between the two operators.
      // Their amounts have been debited but not yet credited, so add them here.
      for (Bank.Transfer transfer :
          name.equals(Bank.TAKEN)
              ? InFlightRecords.records(store.operatorState(), Bank.TRANSFERS)
              : List.<Bank.Transfer>of()) {
        found[1] += transfer.amount();
      }
      store.forEachKey(
          name,
          (key, group) -> {
            if (KeyGroups.ofKey(key, KEY_GROUPS) == group) {
              found[0]++;
            }
            Long value = money.get();
            found[1] += value == null ? 0 : value;
          });
      return new Sum(found[0], found[1]);
    }
  }
}
