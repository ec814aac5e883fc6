package io.cairn.flink.adapter.control;

import java.io.Serializable;
import org.apache.flink.runtime.operators.coordination.CoordinationRequest;
import org.jspecify.annotations.Nullable;

/**
 * A request of the program that has submitted a job. The answer is an {@link Outcome}.
 *
 * @param uid the uid of the operator whose coordinator is asked
 * @param request the request to that coordinator, or null to ask for the accumulators
 */
public record ClientRequest(String uid, @Nullable CoordinationRequest request)
    implements Serializable {
  /** Asks for the current values of the accumulators. */
  public static final ClientRequest ACCUMULATORS = new ClientRequest("", null);
}
