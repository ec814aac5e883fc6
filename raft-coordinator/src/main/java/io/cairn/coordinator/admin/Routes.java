package io.cairn.coordinator.admin;

import static io.cairn.process.security.Role.ADMIN;
import static io.cairn.process.security.Role.OPERATOR;
import static io.cairn.process.security.Role.VIEWER;

import io.cairn.admin.answer.Identity;
import io.cairn.coordinator.admin.commands.AgentCommands;
import io.cairn.coordinator.admin.commands.BadRecordCommands;
import io.cairn.coordinator.admin.commands.CheckCommands;
import io.cairn.coordinator.admin.commands.CheckpointingCommands;
import io.cairn.coordinator.admin.commands.ClientCommands;
import io.cairn.coordinator.admin.commands.Command;
import io.cairn.coordinator.admin.commands.DiagnosticCommands;
import io.cairn.coordinator.admin.commands.JarReceiver;
import io.cairn.coordinator.admin.commands.JobCommands;
import io.cairn.coordinator.admin.commands.JobStarts;
import io.cairn.coordinator.admin.commands.LibraryCommands;
import io.cairn.coordinator.admin.commands.MemberCommands;
import io.cairn.coordinator.admin.commands.Orphans;
import io.cairn.coordinator.admin.commands.PlainSecretCheck;
import io.cairn.coordinator.admin.commands.PlanCommands;
import io.cairn.coordinator.admin.commands.RestoreCommands;
import io.cairn.coordinator.admin.commands.StateCommands;
import io.cairn.coordinator.admin.commands.StorageUsage;
import io.cairn.coordinator.admin.commands.TapCommands;
import io.cairn.coordinator.admin.commands.UpgradeCommands;
import io.cairn.coordinator.admin.views.JobPaces;
import io.cairn.coordinator.admin.views.ProgressQueries;
import io.cairn.coordinator.admin.views.Reads;
import io.cairn.coordinator.alarm.HealthCheck;
import io.cairn.coordinator.alarm.ReplicaRoute;
import io.cairn.coordinator.cluster.LeaderRoute;
import io.cairn.coordinator.http.Body;
import io.cairn.coordinator.http.Call;
import io.cairn.coordinator.http.ProblemException;
import io.cairn.coordinator.http.Reply;
import io.cairn.coordinator.replication.ReplicatedState;
import io.cairn.process.diagnostics.Diagnostic;
import io.cairn.process.diagnostics.ThreadDump;
import io.cairn.process.logging.RecentLines;
import io.cairn.process.security.Principal;
import io.cairn.process.security.Role;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * The routes below {@code /api/v1}, and the role that each one needs.
 *
 * <p>A viewer may read. An operator may also control jobs, and thereby run code on the agents. An
 * admin may also see state and records, change the coordinators, delete files, and make the cluster
 * read other blob stores.
 */
final class Routes {
  /**
   * The path for uploading jars. The body of an upload is streamed, so {@link AdminHandler} serves
   * this path itself.
   */
  static final String JARS = "jars";

  /** The path for uploading libraries, which {@link AdminHandler} serves in the same way. */
  static final String LIBRARIES = "libraries";

  /**
   * The routes that {@link AdminHandler} serves itself, because they are streamed or are not JSON.
   */
  private static final Map<String, Role> STREAMED =
      Map.of(
          "POST /" + JARS,
          OPERATOR,
          "POST /" + LIBRARIES,
          OPERATOR,
          "GET /events",
          VIEWER,
          "GET /openapi.yaml",
          VIEWER);

  private record Route(
      Role role,
      String method,
      List<String> pattern,
      Function<Call, CompletableFuture<Reply>> answer) {

    boolean fits(List<String> segments) {
      if (segments.size() != pattern.size()) {
        return false;
      }
      for (int i = 0; i < segments.size(); i++) {
        if (!pattern.get(i).equals("*") && !pattern.get(i).equals(segments.get(i))) {
          return false;
        }
      }
      return true;
    }
  }

  /** The routes by their first path segment, so that a request is compared with only a few. */
  private final Map<String, List<Route>> routes = new LinkedHashMap<>();

  private final ReplicatedState replica;
  private final LeaderRoute leader;
  private final LibraryCommands libraries;

  /** The objects that answer the routes. */
  record Subjects(
      Reads reads,
      PlainSecretCheck secrets,
      LibraryCommands libraries,
      Orphans orphans,
      ReplicaRoute self,
      HealthCheck health,
      ProgressQueries progressQueries,
      JobPaces paces,
      PlanCommands plans,
      CheckCommands checks,
      MemberCommands members,
      RestoreCommands restores,
      StateCommands state,
      ClientCommands clients,
      TapCommands taps,
      DiagnosticCommands diagnostics,
      StorageUsage storage) {}

  Routes(ReplicatedState replica, LeaderRoute leader, Subjects of) {
    this.replica = replica;
    this.leader = leader;
    this.libraries = of.libraries;
    JobStarts starts = new JobStarts(of.reads.blobStore());
    add(VIEWER, "GET whoami", Routes::whoAmI);
    add(VIEWER, "GET cluster", of.reads::cluster);
    add(VIEWER, "GET leaders", of.reads::leaders);
    add(VIEWER, "GET timeline", of.reads::timeline);
    add(VIEWER, "GET operations", of.reads::operations);
    add(VIEWER, "GET operations/*", of.reads::operation);
    add(VIEWER, "GET agents", call -> of.reads.agents(call, leader));
    add(VIEWER, "GET pools", of.reads::pools);
    add(VIEWER, "GET jobs", of.reads::jobs);
    add(VIEWER, "GET jobs/*", call -> of.reads.job(call, leader));
    add(VIEWER, "GET jobs/*/checkpoints", of.reads::checkpoints);
    add(VIEWER, "GET jobs/*/checkpoints/*", of.reads::checkpoint);
    add(VIEWER, "GET jobs/*/savepoints", of.reads::savepoints);
    add(VIEWER, "GET jobs/*/logs", call -> leader.onLeader(call, term -> of.reads.logs(call)));
    add(VIEWER, "GET jobs/*/bad-records", of.reads::badRecords);
    add(VIEWER, "GET jobs/*/versions", of.reads::versions);
    add(VIEWER, "GET jobs/*/settings", of.reads::settings);
    add(VIEWER, "GET jobs/*/movement", call -> of.progressQueries.progress(call, of.paces::recent));
    add(VIEWER, "GET movement", of.paces::all);
    add(VIEWER, "GET copies", call -> leader.onLeader(call, term -> of.reads.copies(call)));
    add(VIEWER, "GET replica", of.self::replica);
    add(VIEWER, "GET health", of.health::health);
    add(VIEWER, "GET members", of.health::members);
    add(VIEWER, "GET gc/plan", of.orphans::plan);
    add(VIEWER, "GET usage", of.storage::usage);
    add(OPERATOR, "POST libraries/missing", of.libraries::missing);
    add(OPERATOR, "GET jobs/*/definition", of.reads::definition);
    add(OPERATOR, "POST plans", of.plans::plan);
    add(OPERATOR, "POST checks", call -> of.checks.check(call, starts));
    add(OPERATOR, "POST jobs/*/rollback/check", of.checks::checkRollback);
    add(OPERATOR, "POST jobs/*/requests", of.clients::ask);
    add(OPERATOR, "POST leader/transfer", of.members::transfer);
    add(ADMIN, "POST gc/run", of.orphans::run);
    add(ADMIN, "POST members", of.members::add);
    add(ADMIN, "POST members/*/remove", of.members::remove);
    add(ADMIN, "POST members/*/replace", of.members::replace);
    add(ADMIN, "POST restores", call -> of.restores.restore(call, starts));
    add(ADMIN, "POST jobs/*/state", of.state::lookUp);
    add(ADMIN, "POST jobs/*/taps", of.taps::open);
    add(ADMIN, "POST jobs/*/taps/*/read", of.taps::read);
    add(ADMIN, "POST jobs/*/taps/*/close", of.taps::close);
    addDiagnostics(of.diagnostics);
    addCommands(of, starts);
  }

  private void addDiagnostics(DiagnosticCommands of) {
    add(OPERATOR, "POST jobs/*/profile", of::profile);
    add(OPERATOR, "GET replica/threads", call -> of.ofReplica(ThreadDump::text));
    add(OPERATOR, "GET replica/log", call -> of.ofReplica(RecentLines::text));
    add(OPERATOR, "GET members/*/threads", call -> of.ofMember(call, ThreadDump::text));
    add(OPERATOR, "GET members/*/log", call -> of.ofMember(call, RecentLines::text));
    add(OPERATOR, "GET agents/*/threads", call -> of.ofAgent(call, Diagnostic.THREADS));
    add(OPERATOR, "GET agents/*/log", call -> of.ofAgent(call, Diagnostic.LOG));
    add(OPERATOR, "GET agents/*/metrics", call -> of.ofAgent(call, Diagnostic.METRICS));
  }

  private void addCommands(Subjects of, JobStarts starts) {
    command("POST jobs", given -> JobCommands.submit(given, of.secrets, of.libraries, starts));
    command(
        "POST jobs/*/upgrade", given -> UpgradeCommands.upgrade(given, of.secrets, of.libraries));
    command("POST cluster/continue", JobCommands::continueAll);
    command("POST jobs/*/rollback", UpgradeCommands::rollBack);
    command("POST jobs/*/upgrade/withdraw", UpgradeCommands::withdraw);
    command("POST jobs/*/stop", JobCommands::stop);
    command("POST jobs/*/rescale", JobCommands::rescale);
    command("POST jobs/*/move", JobCommands::move);
    command("POST jobs/*/restart", given -> JobCommands.restart(given, starts));
    command("POST jobs/*/bad-records", given -> BadRecordCommands.override(given, starts));
    command("POST jobs/*/checkpoints", CheckpointingCommands::trigger);
    command("POST jobs/*/checkpoints/*/abort", CheckpointingCommands::abort);
    command("POST jobs/*/checkpoints/*/delete", CheckpointingCommands::deleteCheckpoint);
    command("POST jobs/*/checkpoints/delete", CheckpointingCommands::deleteCheckpoints);
    command("POST jobs/*/checkpointing/pause", given -> CheckpointingCommands.pause(given, true));
    command("POST jobs/*/checkpointing/resume", given -> CheckpointingCommands.pause(given, false));
    command("POST jobs/*/savepoints", CheckpointingCommands::savepoint);
    command("DELETE jobs/*/savepoints/*", CheckpointingCommands::deleteSavepoint);
    command("POST jobs/*/savepoints/*/delete", CheckpointingCommands::deleteSavepoint);
    command("POST jobs/*/backups", CheckpointingCommands::backupEnded);
    command("PATCH jobs/*/settings", CheckpointingCommands::change);
    command("POST jobs/*/settings", CheckpointingCommands::change);
    command("POST agents/*/drain", given -> AgentCommands.drain(given, true));
    command("POST agents/*/undrain", given -> AgentCommands.drain(given, false));
    command("POST agents/*/readmit", AgentCommands::readmit);
    command("POST agents/*/remove", AgentCommands::remove);
  }

  /**
   * Adds a command that needs the operator role and runs on the leader. A command builds an event
   * for the Raft log from the request. If the event's constructor rejects a value, the reply is an
   * {@code invalid-field} error.
   */
  private void command(String request, Function<Command, CompletableFuture<Reply>> command) {
    add(
        OPERATOR,
        request,
        call -> {
          Body body = Body.of(call);
          return leader.onLeader(
              call,
              term -> {
                try {
                  return command.apply(new Command(call, body, term, replica));
                } catch (IllegalArgumentException e) {
                  throw ProblemException.of(400, "invalid-field", String.valueOf(e.getMessage()));
                }
              });
        });
  }

  private void add(Role role, String request, Function<Call, CompletableFuture<Reply>> answer) {
    int space = request.indexOf(' ');
    List<String> pattern = List.of(request.substring(space + 1).split("/"));
    routes
        .computeIfAbsent(pattern.get(0), first -> new ArrayList<>())
        .add(new Route(role, request.substring(0, space), pattern, answer));
  }

  private List<Route> near(List<String> segments) {
    return routes.getOrDefault(segments.get(0), List.of());
  }

  /** Returns the role that each route needs. The keys look like {@code GET /jobs/*}. */
  Map<String, Role> served() {
    Map<String, Role> served = new LinkedHashMap<>(STREAMED);
    for (List<Route> some : routes.values()) {
      for (Route route : some) {
        served.put(route.method() + " /" + String.join("/", route.pattern()), route.role());
      }
    }
    return served;
  }

  /** Returns the role that a request needs, or an empty result if no route matches. */
  Optional<Role> roleFor(String method, List<String> segments) {
    for (Route route : near(segments)) {
      if (route.method().equals(method) && route.fits(segments)) {
        return Optional.of(route.role());
      }
    }
    return Optional.ofNullable(STREAMED.get(method + " /" + String.join("/", segments)));
  }

  private static CompletableFuture<Reply> whoAmI(Call call) {
    Principal principal = call.caller().principal();
    Identity view =
        new Identity(
            principal.isKnown(),
            principal.name(),
            principal.role().word(),
            principal.grant().pools());
    return CompletableFuture.completedFuture(Reply.ok(view));
  }

  /** Returns whether the request asks for a change on a known path. */
  boolean isCommand(String method, List<String> segments) {
    if (method.equals("GET") || method.equals("HEAD")) {
      return false;
    }
    return isUpload(segments) || near(segments).stream().anyMatch(route -> route.fits(segments));
  }

  /** Returns whether this path serves the users' data, which must stay out of the audit log. */
  static boolean isInspection(List<String> segments) {
    return segments.size() > 2
        && segments.get(0).equals("jobs")
        && List.of("state", "taps", "requests").contains(segments.get(2));
  }

  /** Returns whether this is the path for uploading a job's jar or a library. */
  static boolean isUpload(List<String> segments) {
    return segments.equals(List.of(JARS)) || segments.equals(List.of(LIBRARIES));
  }

  /** Returns the naming rule for the libraries that are uploaded. */
  JarReceiver.Naming libraryNaming() {
    return libraries.naming();
  }

  CompletableFuture<Reply> answer(Call call) {
    boolean known = false;
    for (Route route : near(call.segments())) {
      if (route.fits(call.segments())) {
        known = true;
        if (route.method().equals(call.method())) {
          return route.answer().apply(call);
        }
      }
    }
    if (known || isUpload(call.segments())) {
      throw ProblemException.of(
          405, "method-not-allowed", call.method() + " is not served on this path");
    }
    throw ProblemException.of(
        404, "no-such-path", "no such path; /api/v1/openapi.yaml lists the paths of the API");
  }
}
