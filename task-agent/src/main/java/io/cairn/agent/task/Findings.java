package io.cairn.agent.task;

import io.cairn.api.CheckFinding;
import io.cairn.api.OperatorKind;
import io.cairn.api.SinceLevel;
import io.cairn.storage.state.schema.SchemaRules;
import io.cairn.storage.state.value.IncompatibleStateException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Collects what a task's code reports about itself and its restored state. Only the task's thread
 * may use it.
 */
public final class Findings {
  private final String operator;
  private final InheritedStates inherited;
  private final Set<CheckFinding> reported = new LinkedHashSet<>();
  private final List<CheckFinding> losses = new ArrayList<>();
  private boolean opened;

  Findings(String operator, InheritedStates inherited) {
    this.operator = operator;
    this.inherited = inherited;
  }

  /**
   * Adds a finding. Operator state may be declared after {@code open}, and is then checked here.
   */
  void add(CheckFinding finding) {
    reported.add(finding);
    if (opened) {
      requireConsent();
    }
  }

  /** Adds a loss of unfinished work to which the user has agreed. */
  void lose(LostWork work) {
    losses.add(work.accepted());
    add(work.accepted());
  }

  /** Returns those losses. Unlike the other findings, they differ between an operator's tasks. */
  List<CheckFinding> losses() {
    return List.copyOf(losses);
  }

  /** Returns the rules by which a task opens its states, which report here. */
  SchemaRules schemaRules(TaskIdentity task) {
    boolean isConnector = task.node().kind() != OperatorKind.TRANSFORM;
    return new SchemaRules(
        task.spec().formatLevel() >= SinceLevel.VALUE_VERSIONS,
        inherited.rollback(),
        finding -> {
          // Most lists of sources and sinks are those of Cairn's connectors, which users cannot
          // mend.
          if (!isConnector || finding.kind() != CheckFinding.Kind.NOT_CHECKED) {
            add(finding);
          }
        });
  }

  /** Returns the findings in the order of their first report. */
  public List<CheckFinding> all() {
    return List.copyOf(reported);
  }

  /**
   * Refuses new code that drops data without the user's consent. This happens when the code has
   * been opened, so that one message names everything.
   */
  void requireConsent() {
    opened = true;
    List<CheckFinding> refused =
        reported.stream()
            .filter(one -> !one.consent().isEmpty() && !inherited.allows(operator, one.consent()))
            .toList();
    if (!refused.isEmpty()) {
      throw new IncompatibleStateException(
          refused.stream().map(CheckFinding::text).collect(Collectors.joining("; "))
              + "; to agree, and keep the rest of the state, declare @Dropped or add"
              + refused.stream()
                  .map(one -> " --drop-component " + operator + "/" + one.consent())
                  .distinct()
                  .collect(Collectors.joining()));
    }
  }
}
