package io.cairn.coordinator.admin.commands;

import io.cairn.admin.answer.GraphInfo;
import io.cairn.admin.answer.MemberText;
import io.cairn.admin.answer.ProfileInfo;
import io.cairn.coordinator.cluster.Cluster;
import io.cairn.coordinator.cluster.Forwarding;
import io.cairn.coordinator.cluster.LeaderRoute;
import io.cairn.coordinator.http.Body;
import io.cairn.coordinator.http.Call;
import io.cairn.coordinator.http.GraphInfos;
import io.cairn.coordinator.http.JobLookup;
import io.cairn.coordinator.http.ProblemException;
import io.cairn.coordinator.http.Reply;
import io.cairn.coordinator.inspection.ClientQuestions;
import io.cairn.coordinator.leader.LiveProgress;
import io.cairn.coordinator.replication.ClusterMember;
import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.model.AgentStatus;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.rules.slots.Slots;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.process.diagnostics.Diagnostic;
import io.cairn.process.diagnostics.StackCounts;
import io.cairn.process.threads.Futures;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The HTTP routes for thread dumps, recent logs and profiles. They change nothing. */
public final class DiagnosticCommands {
  private static final int DEFAULT_SECONDS = 5;

  /** The agents of a job share this much room for their stacks. */
  private static final int COLLECTED_BYTES = 8 << 20;

  /** The room for the stacks in a profile, which is enough for about 700 of them. */
  private static final int PROFILE_BYTES = 2 << 20;

  private static final Duration PEER_PATIENCE = Duration.ofSeconds(10);

  private final Cluster cluster;
  private final AgentQuestions agents;
  private final LeaderRoute route;
  private final Forwarding forwarding;
  private final Executor readers;

  private record Asked(@Body.OptionalField @Nullable Integer seconds) {}

  /** Creates the routes. Answers are built on {@code readers}, and on no essential thread. */
  public DiagnosticCommands(
      Cluster cluster,
      LiveProgress live,
      LeaderRoute route,
      Forwarding forwarding,
      Executor readers) {
    this.cluster = cluster;
    this.agents = new AgentQuestions(live, readers);
    this.route = route;
    this.forwarding = forwarding;
    this.readers = readers;
  }

  /** Answers with a text about this coordinator. */
  public CompletableFuture<Reply> ofReplica(Supplier<String> text) {
    String self = cluster.members().selfId();
    return CompletableFuture.supplyAsync(
        () -> Reply.ok(new MemberText(self, Diagnostic.Lines.bounded(text.get()).text())), readers);
  }

  /** Lets the named coordinator answer, which the client may be unable to reach itself. */
  public CompletableFuture<Reply> ofMember(Call call, Supplier<String> text) {
    String id = call.segment(1);
    if (id.equals(cluster.members().selfId())) {
      return ofReplica(text);
    }
    ClusterMember member =
        cluster
            .members()
            .member(id)
            .filter(other -> !call.forwarded())
            .orElseThrow(() -> ProblemException.of(404, "no-such-member", "no coordinator " + id));
    return forwarding
        .send(member.admin(), call, PEER_PATIENCE)
        .exceptionally(
            failure -> {
              throw noAnswer("coordinator " + id + " does not answer: " + Futures.unwrap(failure));
            });
  }

  /** Answers with a text about the named agent. */
  public CompletableFuture<Reply> ofAgent(Call call, Diagnostic kind) {
    return route.workOnLeader(call, term -> askAgent(call.segment(1), kind));
  }

  private CompletableFuture<Reply> askAgent(String id, Diagnostic kind) {
    AgentState agent = AgentId.isOne(id) ? cluster.replica().state().agent(new AgentId(id)) : null;
    if (agent == null) {
      throw ProblemException.of(404, "not-found", "no agent " + id);
    }
    if (agent.status() != AgentStatus.REGISTERED) {
      throw noAnswer("agent " + id + " is " + agent.shownStatus() + "; look at its machine");
    }
    Placement process = new Placement(agent.id(), agent.incarnation());
    if (!agents.canAnswer(process)) {
      throw noAnswer(
          "agent " + id + " runs a release before 0.6.0, or has not reached this leader yet");
    }
    return agents
        .ask(new ClientQuestions.AboutProcess(kind), List.of(process), Diagnostic.Lines.class)
        .thenApply(
            answers -> {
              Diagnostic.Lines lines = answers.get(id);
              if (lines == null) {
                throw noAnswer("agent " + id + " gave no answer; try again, or look at its log");
              }
              return Reply.ok(new MemberText(id, lines.text()));
            });
  }

  private static ProblemException noAnswer(String why) {
    return ProblemException.of(502, "no-answer", why);
  }

  /** Lets the agents of a job sample its tasks, and adds their samples up. */
  public CompletableFuture<Reply> profile(Call call) {
    int seconds =
        Objects.requireNonNullElse(Body.of(call).as(Asked.class).seconds(), DEFAULT_SECONDS);
    if (seconds < 1 || seconds > Diagnostic.MAX_SECONDS) {
      throw Body.wrong(
          "seconds", "should be from 1 to " + Diagnostic.MAX_SECONDS + ", but is " + seconds);
    }
    return route.workOnLeader(
        call, term -> profile(JobLookup.find(cluster.replica().state(), call.segment(1)), seconds));
  }

  private CompletableFuture<Reply> profile(JobState job, int seconds) {
    List<Placement> hosts =
        Slots.of(job).stream()
            .filter(place -> !place.equals(Placement.NOWHERE))
            .distinct()
            .toList();
    if (hosts.isEmpty() || job.status().isEnded()) {
      throw ProblemException.of(
          409,
          "conflict",
          job.spec().name() + " is " + job.status() + ", and has no task to sample");
    }
    int maxBytes = Math.min(Diagnostic.MAX_BYTES, COLLECTED_BYTES / hosts.size());
    var question =
        new ClientQuestions.AboutProcess(Diagnostic.PROFILE, job.id().value(), seconds, maxBytes);
    return agents
        .ask(question, hosts, Diagnostic.Samples.class)
        .thenApply(answers -> Reply.ok(view(job, seconds, hosts, answers)));
  }

  private static ProfileInfo view(
      JobState job, int seconds, List<Placement> hosts, Map<String, Diagnostic.Samples> answers) {
    answers.values().removeIf(answer -> answer.stacks().isEmpty());
    StackCounts counts = new StackCounts();
    answers.values().forEach(answer -> answer.stacks().forEach(counts::add));
    List<StackCounts.Counted> all = counts.within(PROFILE_BYTES);
    List<ProfileInfo.Operator> operators = new ArrayList<>();
    for (GraphInfo.Operator operator : GraphInfos.of(job.spec().graph()).operators()) {
      String id = operator.id();
      List<ProfileInfo.Stack> stacks =
          all.stream()
              .filter(stack -> stack.operator().equals(id))
              .map(stack -> new ProfileInfo.Stack(stack.frames(), stack.state(), stack.samples()))
              .toList();
      operators.add(
          new ProfileInfo.Operator(
              id,
              operator.description().lines().findFirst().orElse(id),
              stacks.stream().mapToLong(ProfileInfo.Stack::samples).sum(),
              answers.values().stream()
                  .mapToLong(answer -> answer.taskSamples().getOrDefault(id, 0L))
                  .sum(),
              stacks));
    }
    return new ProfileInfo(
        seconds,
        operators.stream().mapToLong(ProfileInfo.Operator::samples).sum(),
        operators,
        AgentQuestions.missing(hosts, answers.keySet()));
  }
}
