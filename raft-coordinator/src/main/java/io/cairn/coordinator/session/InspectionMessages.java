package io.cairn.coordinator.session;

import com.google.protobuf.ByteString;
import io.cairn.coordinator.codec.RecordCodec;
import io.cairn.coordinator.inspection.ClientQuestions;
import io.cairn.coordinator.inspection.KeyLookups;
import io.cairn.coordinator.inspection.TapEntry;
import io.cairn.coordinator.inspection.Taps;
import io.cairn.coordinator.leader.LiveProgress;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.protocol.v1.AgentHeartbeat;
import io.cairn.protocol.v1.ClientQuestion;
import io.cairn.protocol.v1.DiagnosticQuestion;
import io.cairn.protocol.v1.HeartbeatReply;
import io.cairn.protocol.v1.KeyQuestion;
import io.cairn.protocol.v1.SnapshotHandle;
import io.cairn.protocol.v1.TapOrder;
import io.cairn.protocol.v1.TapSample;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Carries taps, key look-ups and the questions of jobs' clients in heartbeats and their replies.
 */
final class InspectionMessages {
  private InspectionMessages() {}

  /** Passes on the samples and answers in an agent's heartbeat. */
  static void hear(
      AgentId agent, AgentHeartbeat heartbeat, HeartbeatEntries entries, LiveProgress live) {
    entries.each(
        heartbeat.getTapsList(),
        tap -> {
          live.taps()
              .sampled(
                  tap.getId(),
                  agent,
                  tap.getSamplesList().stream().map(InspectionMessages::entry).toList());
          if (!tap.getRefusal().isEmpty()) {
            live.taps().refused(tap.getId(), agent, tap.getRefusal());
          }
        });
    entries.each(
        heartbeat.getKeysList(),
        key ->
            live.keys()
                .answered(
                    key.getNumber(),
                    agent,
                    new KeyLookups.Answer(key.getJson(), key.getRefusal(), key.getFailure())));
    entries.each(
        heartbeat.getClientAnswersList(),
        answer -> {
          var page =
              new ClientQuestions.Page(answer.getPage(), answer.getSize(), answer.getChecksum());
          live.clients()
              .answered(
                  answer.getNumber(),
                  agent,
                  answer.getFound() ? Optional.of(page) : Optional.empty());
        });
  }

  /** Adds the agent's taps and its next look-up to the reply to a heartbeat. */
  static void addTo(
      HeartbeatReply.Builder reply,
      AgentId agent,
      AgentHeartbeat heartbeat,
      LiveProgress live,
      ClusterState state) {
    for (Taps.Order order : live.taps().ordersFor(agent, state)) {
      if (heartbeat.getInspects()) {
        reply.addTaps(message(order));
      } else {
        live.taps().refused(order.id(), agent, "its release has no taps; upgrade the agent");
      }
    }
    if (heartbeat.getInspects() && !ProbeMessages.isSpared(agent, state)) {
      live.keys().next(agent).ifPresent(next -> reply.addKeys(message(next)));
    }
    live.clients().next(agent).ifPresent(next -> reply.addClientQuestions(message(next)));
  }

  private static ClientQuestion message(ClientQuestions.Numbered next) {
    if (next.question() instanceof ClientQuestions.AboutProcess about) {
      return ClientQuestion.newBuilder()
          .setNumber(next.number())
          .setDiagnostic(
              DiagnosticQuestion.newBuilder()
                  .setKind(about.kind().name())
                  .setJobId(about.job())
                  .setSeconds(about.seconds())
                  .setMaxBytes(about.maxBytes()))
          .build();
    }
    ClientQuestions.Question question = (ClientQuestions.Question) next.question();
    return ClientQuestion.newBuilder()
        .setNumber(next.number())
        .setJobId(question.job().value())
        .setAttempt(question.attempt().value())
        .setResult(question.request().isEmpty())
        .setRequest(question.request().orElse(ByteString.EMPTY))
        .setOffset(question.offset())
        .build();
  }

  private static TapEntry entry(TapSample sample) {
    TapEntry.Kind kind =
        switch (sample.getContentCase()) {
          case JSON -> TapEntry.Kind.JSON;
          case TEXT -> sample.getCut() ? TapEntry.Kind.CUT_TEXT : TapEntry.Kind.TEXT;
          case TROUBLE, CONTENT_NOT_SET -> TapEntry.Kind.TROUBLE;
        };
    return new TapEntry(
        sample.getAtMillis(),
        sample.getInstance(),
        sample.getSideOutput(),
        sample.hasTimestampMillis()
            ? OptionalLong.of(sample.getTimestampMillis())
            : OptionalLong.empty(),
        kind,
        sample.getJson() + sample.getText() + sample.getTrouble()); // Only one of them is set.
  }

  private static TapOrder message(Taps.Order order) {
    TapOrder.Builder message =
        TapOrder.newBuilder()
            .setId(order.id())
            .setJobId(order.request().job().value())
            .setOperator(order.request().operator())
            .setRate(order.rate());
    order.request().instance().ifPresent(message::setInstance);
    return message.build();
  }

  private static KeyQuestion message(KeyLookups.Numbered next) {
    KeyLookups.Question question = next.question();
    KeyQuestion.Builder message =
        KeyQuestion.newBuilder()
            .setNumber(next.number())
            .setRoot(question.root())
            .setKeyGroups(question.keyGroups())
            .setOperator(question.operator())
            .setKey(question.key());
    question
        .handles()
        .forEach(handle -> message.addHandles(RecordCodec.encode(handle, SnapshotHandle.parser())));
    return message.build();
  }
}
