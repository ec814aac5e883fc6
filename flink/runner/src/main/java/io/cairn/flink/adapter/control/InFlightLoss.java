package io.cairn.flink.adapter.control;

import io.cairn.api.JobDefinitionException;
import io.cairn.api.OperatorState;
import io.cairn.api.Serializers;
import io.cairn.api.bare.BareContext;
import io.cairn.api.bare.BareInFlight;
import io.cairn.api.bare.StoredJob;
import io.cairn.flink.adapter.plan.Plan;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps a restore from losing the in-flight records of an unaligned checkpoint without consent. */
public final class InFlightLoss {
  private static final Logger log = LoggerFactory.getLogger(InFlightLoss.class);

  /**
   * The control task's list that has an element if the job has ever enabled unaligned checkpoints.
   */
  private static final String MARK = "flink-unaligned";

  private InFlightLoss() {}

  /**
   * Checks the restored chains that the job no longer has. The other chains check their records
   * themselves. Opening a snapshot copies it, so that is done only if it may be unaligned.
   */
  static void checkRemovedChains(List<ControlState.Chain> stored, Plan plan, BareContext context)
      throws IOException {
    if (plan.isUnaligned()) {
      context
          .task()
          .operatorState(MARK, Serializers.bytes(), OperatorState.Redistribution.SPLIT)
          .set(List.of(new byte[0]));
    }
    List<String> removed = new ArrayList<>(stored.stream().map(ControlState.Chain::id).toList());
    plan.vertices().forEach(vertex -> removed.remove(vertex.id()));
    StoredJob job = context.restoredJob().orElse(null);
    if (job == null || removed.isEmpty() || !mayBeUnaligned(job)) {
      return;
    }
    for (String chain : removed) {
      for (int i = 0; i < job.parallelism(chain); i++) {
        try (StoredJob.Task task = job.open(chain, i)) {
          if (task.hasInFlightRecords()) {
            requireConsent(context, chain, "the job no longer has their chain");
            break;
          }
        }
      }
    }
  }

  private static boolean mayBeUnaligned(StoredJob job) throws IOException {
    try (StoredJob.Task control = job.open(Plan.CONTROL_ID, 0)) {
      return !control.operatorState(MARK, Serializers.bytes()).isEmpty();
    }
  }

  /**
   * Returns if the user has accepted the loss of a chain's in-flight records.
   *
   * @param why says why the new version cannot process them
   * @throws JobDefinitionException otherwise
   */
  public static void requireConsent(BareContext context, String chainId, String why) {
    // The chain may be gone, but every version of the job has the control task.
    String ofJob = Plan.CONTROL_ID + "/" + BareInFlight.CONSENT;
    Set<String> dropped = context.droppedStates();
    if (!dropped.contains(ofJob) && !dropped.contains(chainId + "/" + BareInFlight.CONSENT)) {
      throw new JobDefinitionException(
          ("unfinished work would be lost: in-flight records, because %s; accept that with"
                  + " --drop-state %s, or take a savepoint of the old version, so that %s finishes"
                  + " them")
              .formatted(why, ofJob, chainId));
    }
    log.warn("in-flight records for {} are dropped as requested, because {}", chainId, why);
  }
}
