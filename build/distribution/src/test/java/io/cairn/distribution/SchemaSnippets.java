package io.cairn.distribution;

import io.cairn.api.Default;
import io.cairn.api.Dropped;
import io.cairn.api.KeyedContext;
import io.cairn.api.RenamedFrom;
import io.cairn.api.Serializers;
import io.cairn.api.ValueState;
import java.util.Optional;

/** The {@link ManualSnippets} that show several versions of one record. */
final class SchemaSnippets {
  private SchemaSnippets() {}

  enum Tier {
    BASIC
  }

  interface First {
    record Account(int sum, String nickname) {}
  }

  interface Second {
    @Dropped("nickname")
    record Account(
        @RenamedFrom("sum") long balance, @Default("BASIC") Tier tier, Optional<String> note) {}
  }

  static ValueState<?> converted(KeyedContext context) {
    ValueState<?> account;
    record OldAccount(double balance) {}
    record Account(long cents) {}

    account =
        context.value(
            "account",
            Serializers.of(Account.class)
                .migratedFrom(
                    OldAccount.class, old -> new Account(Math.round(old.balance() * 100))));
    return account;
  }
}
