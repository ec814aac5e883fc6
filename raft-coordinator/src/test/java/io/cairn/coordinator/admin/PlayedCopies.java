package io.cairn.coordinator.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.coordinator.leader.placement.JobCopies;
import io.cairn.coordinator.leader.placement.Standby;
import io.cairn.coordinator.state.event.AgentEvent;
import io.cairn.coordinator.state.event.MemberEvent;
import io.cairn.coordinator.state.setting.SalvageWait;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.protocol.FormatLevel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Runs the job {@code flights} with standbys on the agent a1, and plays the leader's loop, which
 * publishes them. The standbys are on the agent a2, which is in another zone.
 */
public final class PlayedCopies {
  public static final AgentId OWNER = new AgentId("a1");
  public static final AgentId STANDBY = new AgentId("a2");
  public static final JobCopies.MoveProgress COPYING_MOVE =
      new JobCopies.MoveProgress(new TreeSet<>(List.of(STANDBY)), true, 300, 1_000, "");

  public final JobId job;
  private final AdminFixture admin;
  private final int sources;

  /** Starts the job. It has one chain for each source, and one for the sink. */
  public PlayedCopies(AdminFixture admin, int sources) throws Exception {
    this.admin = admin;
    this.sources = sources;
    this.job = new JobId(admin.run(sources));
    admin.replica.applyAsOther(
        List.of(
            new MemberEvent.FormatRaised(FormatLevel.NEWEST),
            new AgentEvent.RegisterAgent(
                STANDBY, "m", "127.0.0.1", 10, sources + 1, SalvageWait.NONE, "west", "")));
    want(1);
  }

  /** Changes the job's setting {@code standbyCopies}. */
  public void want(int copies) throws Exception {
    String body = "{\"requestId\":\"c%d\",\"who\":\"ada\",\"settings\":{\"standbyCopies\":%<d}}";
    AdminFixture.Answer answer = admin.post("jobs/flights/settings", body.formatted(copies));
    assertEquals(200, answer.status(), answer.text());
  }

  public void drain(String agent) throws Exception {
    String body = "{\"requestId\":\"drain-%s\",\"who\":\"ada\"}".formatted(agent);
    assertEquals(200, admin.post("agents/" + agent + "/drain", body).status());
  }

  /** Publishes standbys in these states for the last chains. All other standbys are in step. */
  public void publish(JobCopies.@Nullable MoveProgress move, Standby.State... last) {
    List<Standby> standbys = new ArrayList<>();
    for (int chain = 0; chain <= sources; chain++) {
      int index = chain - (sources + 1 - last.length);
      Standby.State state = index < 0 ? Standby.State.IN_STEP : last[index];
      standbys.add(standby(chain == sources ? "out/0" : "in/" + chain, state, ""));
    }
    publishAll(new JobCopies(Map.of(), standbys, move));
  }

  public void publishAll(JobCopies copies) {
    admin.progress.copies().publish(Map.of(job, copies));
  }

  /** Returns a standby that lacks 2,048 bytes unless it is in step. */
  public static Standby standby(String task, Standby.State state, String trouble) {
    return new Standby(
        List.of(task),
        OWNER,
        state == Standby.State.MISSING ? null : STANDBY,
        state,
        false,
        state == Standby.State.BEHIND ? 45_000 : 0,
        state == Standby.State.IN_STEP ? 0 : 2_048,
        trouble);
  }
}
