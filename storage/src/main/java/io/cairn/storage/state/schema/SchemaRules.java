package io.cairn.storage.state.schema;

import io.cairn.api.CheckFinding;
import io.cairn.encoding.migration.SchemaChanges;
import io.cairn.encoding.migration.SchemaHistory;
import io.cairn.encoding.migration.SchemaMismatchException;
import io.cairn.encoding.migration.StoredValues;
import io.cairn.encoding.typed.DeclaredType;
import io.cairn.storage.state.value.IncompatibleStateException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Applies the type that new code declares to a stored state, and tells users what that means.
 *
 * @param keepsVersions false if a release before 0.5.0 may have to restore the state
 * @param rollback whether the code is known to be a previous version
 * @param findings gets what users should know. It decides whether a loss has their consent.
 */
public record SchemaRules(
    boolean keepsVersions, boolean rollback, Consumer<CheckFinding> findings) {

  /** The rules outside a job, which allow every change that can be made. */
  public static final SchemaRules PERMISSIVE = new SchemaRules(true, finding -> {});

  /** Creates the rules for code that is not known to be a previous version. */
  public SchemaRules(boolean keepsVersions, Consumer<CheckFinding> findings) {
    this(keepsVersions, false, findings);
  }

  /** A state's history under the new code, and the reader of its values. */
  public record Opened(SchemaHistory history, StoredValues values) {}

  /**
   * Opens a state.
   *
   * @param stored its history, or several if the state comes from tasks that ran different code
   * @param type its type, such as {@code value<long>}
   * @throws IncompatibleStateException if stored values cannot be converted to that type
   */
  public Opened open(String name, List<SchemaHistory> stored, DeclaredType type) {
    String what = "state " + name;
    List<SchemaChanges> changes = new ArrayList<>();
    SchemaHistory history = null;
    for (SchemaHistory one : stored) {
      SchemaHistory.Evolved evolved;
      try {
        evolved = one.evolve(type, keepsVersions, rollback);
      } catch (SchemaMismatchException e) {
        throw refusal(what, "", e);
      }
      changes.add(evolved.changes());
      history = history == null ? evolved.history() : merged(name, history, evolved.history());
    }
    history = history == null ? SchemaHistory.of(type.schema().text()) : history;
    StoredValues values = new StoredValues(history, type);
    Optional<String> missing = values.missingCode();
    if (missing.isPresent()) {
      throw new IncompatibleStateException(
              "%s may still have values that need %s".formatted(what, missing.get()))
          .concluding("keep it in the job until the check says that it is not needed");
    }
    changes.forEach(each -> report(what, name, each));
    if (stored.stream().anyMatch(SchemaHistory::isMigrating)) {
      findings.accept(
          CheckFinding.note(what + " is still being rewritten after an earlier change"));
    }
    if (!stored.isEmpty()) {
      for (String unused : values.unusedCode()) {
        findings.accept(CheckFinding.note(what + " does not need " + unused));
      }
    }
    return new Opened(history, values);
  }

  /** Returns the history of an operator's keys under the new code. */
  public SchemaHistory openKeys(SchemaHistory stored, DeclaredType type) {
    try {
      SchemaHistory.Evolved evolved = stored.evolveKeys(type, keepsVersions, rollback);
      report("the key", "", evolved.changes());
      return evolved.history();
    } catch (SchemaMismatchException e) {
      throw refusal("the keys", "the serialized form of a key must never change, but ", e);
    }
  }

  public static SchemaHistory merged(String name, SchemaHistory one, SchemaHistory other) {
    return one.merge(other)
        .orElseThrow(
            () ->
                new IncompatibleStateException(
                    "state "
                        + name
                        + " comes from tasks that have changed its schema differently"));
  }

  private static IncompatibleStateException refusal(
      String what, String rule, SchemaMismatchException e) {
    var refusal = new IncompatibleStateException(what, "", "", rule + e.getMessage());
    return e.remedy().isEmpty() ? refusal : refusal.offering(e.remedy());
  }

  private void report(String what, String name, SchemaChanges changes) {
    for (String merge : changes.merges()) {
      findings.accept(CheckFinding.dropsData(what + ": " + merge));
    }
    if (!changes.kept().isEmpty()) {
      findings.accept(CheckFinding.note(what + ": " + String.join(", ", changes.kept())));
    }
    for (SchemaChanges.Loss loss : changes.losses()) {
      String text =
          "%s %sloses the values of %s.%s"
              .formatted(
                  what,
                  changes.isReturn() ? "returns to its previous schema, and " : "",
                  loss.record(),
                  loss.component());
      findings.accept(
          CheckFinding.dropsData(text, loss.isAgreed() ? "" : name + "." + loss.component()));
    }
    if (!changes.obstacles().isEmpty()) {
      findings.accept(
          CheckFinding.irreversible(
              "the change of %s cannot be reversed: %s"
                  .formatted(what, String.join(", ", changes.obstacles()))));
    }
  }
}
