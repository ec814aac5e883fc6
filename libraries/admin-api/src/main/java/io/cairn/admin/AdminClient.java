package io.cairn.admin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.cairn.admin.answer.Accepted;
import io.cairn.admin.answer.AgentInfo;
import io.cairn.admin.answer.CheckInfo;
import io.cairn.admin.answer.ClusterEvent;
import io.cairn.admin.answer.ClusterInfo;
import io.cairn.admin.answer.HealthInfo;
import io.cairn.admin.answer.Identity;
import io.cairn.admin.answer.JobCopyInfo;
import io.cairn.admin.answer.JobInfo;
import io.cairn.admin.answer.JobPace;
import io.cairn.admin.answer.LeaderHistory;
import io.cairn.admin.answer.LibraryRef;
import io.cairn.admin.answer.Listing;
import io.cairn.admin.answer.MembershipInfo;
import io.cairn.admin.answer.OrphanInfo;
import io.cairn.admin.answer.PlanInfo;
import io.cairn.admin.answer.PoolInfo;
import io.cairn.admin.answer.ReplicaInfo;
import io.cairn.admin.answer.TimelineInfo;
import java.io.FileNotFoundException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import javax.net.ssl.SSLContext;

/**
 * Calls the HTTP API of a cluster, using whichever coordinator responds. An instance is immutable
 * and thread-safe, and shares its connections with its copies.
 *
 * <pre>{@code
 * AdminClient cluster = AdminClient.of(List.of("c1:7301", "c2:7301", "c3:7301"));
 * long checkpoint = cluster.job("word-count").triggerCheckpoint().checkpointId();
 * }</pre>
 *
 * <p>If a coordinator is slow to respond, the same request is also sent to the next one. So a
 * coordinator that hangs delays a call by half a second, but does not make the call fail. This is
 * safe even for a request that changes something, because such a request carries an id, and the
 * cluster executes each id only once.
 *
 * <p>Each call throws an {@link AdminException} if the response is an error, or if no coordinator
 * responds. Without a response, a command may still have been executed. A call that uploads a file,
 * or waits for an agent or a blob store, has no timeout as long as the coordinator is alive.
 */
public final class AdminClient {
  /**
   * The default timeout of a call. When coordinators are overloaded, they wait longer for each
   * other before they assume a failure. If a coordinator reports that it waits longer, the call's
   * timeout grows by the same amount.
   */
  public static final Duration BOUND = Duration.ofMillis(4_500);

  /** The time without a response after which the request is also sent to the next coordinator. */
  private static final Duration STAGGER = Duration.ofMillis(500);

  private final Calls calls;

  private AdminClient(Calls calls) {
    this.calls = calls;
  }

  /**
   * Returns a plain HTTP client. The coordinators are tried in the given order.
   *
   * @param coordinators their admin addresses, each as {@code host:port}. The address of a reverse
   *     proxy may end with a path prefix, as in {@code ops.example:443/cairn}. A token goes to
   *     another machine only if the addresses begin with {@code http://}.
   * @throws IllegalArgumentException if there is no address, or an address is invalid
   */
  public static AdminClient of(List<String> coordinators) {
    return of(Scheme.checked(coordinators), false, Optional.empty(), new Network() {});
  }

  /** Works like {@link #of(List)}, but with HTTPS. */
  public static AdminClient of(List<String> coordinators, SSLContext tls) {
    return of(Scheme.checked(coordinators), true, Optional.of(tls), new Network() {});
  }

  /**
   * Returns a client that finds the coordinators through the given network.
   *
   * @param context the context for HTTPS; without one, the JDK's default applies
   */
  public static AdminClient of(
      List<String> coordinators, boolean https, Optional<SSLContext> context, Network network) {
    if (coordinators.isEmpty()) {
      throw new IllegalArgumentException("no coordinator address is given");
    }
    List<String> addresses = coordinators.stream().map(Scheme::withoutScheme).toList();
    boolean saysPlain = !addresses.equals(coordinators);
    if (https && saysPlain) {
      throw new IllegalArgumentException("an http:// address cannot be combined with TLS");
    }
    Scheme plain = saysPlain ? Scheme.HTTP : Scheme.UNNAMED;
    Transport transport =
        new Transport(
            new Connections(context, network),
            https ? Scheme.HTTPS : plain,
            addresses,
            new StaggeredCall.Limits(BOUND, STAGGER, Duration.ZERO, ""),
            Optional.empty(),
            Duration.ZERO);
    String who = System.getProperty("user.name", "unknown");
    return new AdminClient(new Calls(transport, false, who, Optional.empty(), Optional.empty()));
  }

  private AdminClient with(Transport transport) {
    return new AdminClient(calls.with(transport));
  }

  /** Returns a copy whose calls have the given timeout. */
  public AdminClient within(Duration bound) {
    Duration stagger = bound.compareTo(BOUND) <= 0 ? STAGGER : bound;
    return with(
        calls.transport().with(new StaggeredCall.Limits(bound, stagger, Duration.ZERO, "")));
  }

  /**
   * Returns a copy for a short-lived process. Time that this process spends on its own work, such
   * as loading classes, does not count towards the timeout.
   *
   * @param advice the text that is appended to the error message after a timeout
   */
  public AdminClient forCommand(Duration timeout, String advice) {
    return with(
        calls
            .transport()
            .with(new StaggeredCall.Limits(timeout, STAGGER, WaitClock.MAX_UNCOUNTED, advice)));
  }

  /**
   * Returns a copy that repeats a request for this long, for example through a failover, unless the
   * cluster refuses it for another reason than being busy. A repeated command keeps its id, and
   * waits as long as an upload does.
   */
  public AdminClient retryingFor(Duration patience) {
    return with(calls.transport().retryingFor(patience));
  }

  /**
   * Returns a copy that sends the given bearer token, or none if the argument is empty.
   *
   * @throws IllegalArgumentException if the token would go to another machine without TLS, and the
   *     addresses do not say {@code http://}
   */
  public AdminClient as(Optional<String> bearer) {
    return with(calls.transport().as(bearer));
  }

  /**
   * Returns a copy that tries the coordinator at this address first. Callers pass the leader,
   * because only the leader knows data that is not replicated, such as the progress of uploads. A
   * client whose addresses have a path prefix stays with them, because it is behind a proxy.
   */
  public AdminClient preferring(String first) {
    List<String> order = new ArrayList<>(calls.transport().coordinators());
    if (order.stream().allMatch(address -> address.contains("/"))
        || !calls.transport().mayCall(first)) {
      return this;
    }
    order.remove(first);
    order.add(0, first);
    return with(calls.transport().to(order));
  }

  /**
   * Returns a copy whose queries one coordinator answers alone, so they work without a majority.
   */
  public AdminClient stale() {
    return new AdminClient(
        new Calls(calls.transport(), true, calls.who(), calls.requestId(), calls.originals()));
  }

  /**
   * Returns a copy that signs its commands with this name instead of that of the process's user. A
   * cluster that asks for credentials ignores the name.
   */
  public AdminClient by(String who) {
    return new AdminClient(
        new Calls(calls.transport(), calls.stale(), who, calls.requestId(), calls.originals()));
  }

  /**
   * Returns a copy for one command, which the caller can then repeat without executing it twice.
   */
  public AdminClient withRequestId(String id) {
    return new AdminClient(
        new Calls(
            calls.transport(), calls.stale(), calls.who(), Optional.of(id), calls.originals()));
  }

  /** Returns a copy that keeps the JSON of its answers in the given place. */
  public AdminClient remembering(OriginalJson originals) {
    return new AdminClient(
        new Calls(
            calls.transport(),
            calls.stale(),
            calls.who(),
            calls.requestId(),
            Optional.of(originals)));
  }

  /** Returns the routes about the job with this id. */
  public JobClient job(long id) {
    return new JobClient(calls, id);
  }

  /**
   * Returns the routes about a job as a person names it: by its name, or by an id such as {@code 7}
   * or {@code job-7}. A name can also be a number. The cluster refuses a number that fits two jobs,
   * and {@code id:7} or {@code name:7} then says which is meant.
   *
   * @throws IllegalArgumentException if no job can have this name
   */
  public JobClient job(String name) {
    return new JobClient(calls, name);
  }

  /** Returns the routes for thread dumps, logs and the use of storage. */
  public DiagnosticsClient diagnostics() {
    return new DiagnosticsClient(calls);
  }

  /** Returns the caller's name and role. */
  public Identity whoAmI() throws InterruptedException {
    return calls.get("whoami", Identity.class);
  }

  /** Returns the leader, the coordinators and the agents. */
  public ClusterInfo cluster() throws InterruptedException {
    return calls.get("cluster", ClusterInfo.class);
  }

  /** Returns at most this many past leaders, newest first. */
  public LeaderHistory leaders(int limit) throws InterruptedException {
    return calls.get("leaders?limit=" + limit, LeaderHistory.class);
  }

  /** Returns the rare events of the cluster that match a filter. */
  public TimelineInfo timeline(TimelineFilter filter) throws InterruptedException {
    return calls.get("timeline" + filter.query(), TimelineInfo.class);
  }

  /** Returns the routes for the outcomes of commands that take time. */
  public OperationsClient operations() {
    return new OperationsClient(calls);
  }

  /** Returns the agents, including the lost ones. */
  public List<AgentInfo> agents() throws InterruptedException {
    return calls.only(calls.get("agents", Listing.Agents.class), Listing.Agents::agents);
  }

  /** Returns the pools, with the slots that each job uses on each agent. */
  public List<PoolInfo> pools() throws InterruptedException {
    return calls.only(calls.get("pools", Listing.AllPools.class), Listing.AllPools::pools);
  }

  /** Returns the agent with this id. */
  public Optional<AgentInfo> agent(String id) throws InterruptedException {
    return agents().stream().filter(agent -> agent.id().equals(id)).findFirst();
  }

  /** Returns the jobs, including the ended ones, without their edges and placement. */
  public List<JobInfo> jobs() throws InterruptedException {
    return calls.only(calls.get("jobs", Listing.Jobs.class), Listing.Jobs::jobs);
  }

  /**
   * Returns the progress of the jobs that have not ended, with their recent history if that is
   * wanted.
   */
  public List<JobPace> progress(boolean recent) throws InterruptedException {
    return calls.only(
        calls.get(recent ? "movement?recent=true" : "movement", Listing.Paces.class),
        Listing.Paces::jobs);
  }

  /** Returns the jobs that have standbys or are moving. */
  public List<JobCopyInfo> copies() throws InterruptedException {
    return calls.only(calls.get("copies", Listing.Copies.class), Listing.Copies::jobs);
  }

  /** Returns what the coordinator that answers knows about itself. */
  public ReplicaInfo replica() throws InterruptedException {
    return calls.get("replica", ReplicaInfo.class);
  }

  /** Compares the replicas, and returns the alarms. */
  public HealthInfo health() throws InterruptedException {
    return calls.get("health", HealthInfo.class);
  }

  /** Returns the coordinators with their health, and the changes of the membership. */
  public MembershipInfo members() throws InterruptedException {
    return calls.get("members", MembershipInfo.class);
  }

  /**
   * Passes the whole state and then each change to a listener, and returns when the listener
   * returns false.
   */
  public void events(Predicate<ClusterEvent> listener) throws InterruptedException {
    calls
        .transport()
        .listen("events", event -> listener.test(calls.read(event, ClusterEvent.class)));
  }

  /** Returns the metrics of the coordinator that answers, in the text format of Prometheus. */
  public String metrics() throws InterruptedException {
    return calls.transport().text("/metrics");
  }

  /** Returns the description of the API, in the format of OpenAPI. */
  public String openApi() throws InterruptedException {
    return calls.transport().text("openapi.yaml");
  }

  /** Stores a job's jar. */
  public Accepted.Upload uploadJar(Path jar) throws InterruptedException, FileNotFoundException {
    return calls.read(calls.transport().postFile("jars", jar), Accepted.Upload.class);
  }

  /** Stores a library. */
  public Accepted.Upload uploadLibrary(Path jar)
      throws InterruptedException, FileNotFoundException {
    return calls.read(calls.transport().postFile("libraries", jar), Accepted.Upload.class);
  }

  /** Returns the hashes of those libraries that must be uploaded before a job can name them. */
  public List<String> missingLibraries(List<LibraryRef> libraries) throws InterruptedException {
    return calls.only(
        calls.postSlow(
            "libraries/missing",
            JobCode.into(calls.body(), libraries),
            Listing.MissingLibraries.class),
        Listing.MissingLibraries::missing);
  }

  /** Lets an agent run the code that defines a job's graph. */
  public PlanInfo plan(JobCode code) throws InterruptedException {
    return calls.postSlow("plans", code.into(calls.body()), PlanInfo.class);
  }

  /** Checks whether a job could be submitted, or upgraded if it runs. This changes nothing. */
  public CheckInfo check(JobRequest job) throws InterruptedException {
    return calls.postSlow("checks", job.into(calls.body()), CheckInfo.class);
  }

  /** Submits a job whose jars are uploaded. */
  public Accepted.Job submit(JobRequest job) throws InterruptedException {
    return calls.post("jobs", job.into(calls.body()), Accepted.Job.class);
  }

  /**
   * Resumes a job from a directory in a blob store, usually that of another cluster.
   *
   * @param name the job's name; empty for its old name
   * @param older whether a checkpoint may be restored although output is then repeated or lost
   */
  public Accepted.Job restore(URI from, String name, boolean older) throws InterruptedException {
    return restoreInPool(from, "", name, older, "");
  }

  /**
   * Restores the newest job of a name from the blob store of another cluster, or from a backup.
   *
   * @param root the root of that store or backup
   * @param name the job's name in this cluster; empty if it keeps its name
   * @param older whether the checkpoint need not match the output that the name has committed
   */
  public Accepted.Job restoreByName(URI root, String job, String name, boolean older)
      throws InterruptedException {
    return restoreInPool(root, job, name, older, "");
  }

  /**
   * Works like {@link #restoreByName}, or like {@link #restore} if {@code job} is empty.
   *
   * @param pool the job's pool in this cluster; empty if it keeps its pool
   */
  public Accepted.Job restoreInPool(URI from, String job, String name, boolean older, String pool)
      throws InterruptedException {
    ObjectNode body = Calls.putUnlessEmpty(calls.body().put("from", from.toString()), "job", job);
    Calls.putUnlessEmpty(Calls.putUnlessEmpty(body, "name", name), "pool", pool);
    return calls.postSlow("restores", older ? body.put("older", true) : body, Accepted.Job.class);
  }

  /** Moves all tasks off an agent, which then gets no new ones. */
  public Accepted drainAgent(String id) throws InterruptedException {
    return tellAgent(id, "drain");
  }

  /** Lets a drained agent get tasks again. */
  public Accepted undrainAgent(String id) throws InterruptedException {
    return tellAgent(id, "undrain");
  }

  /** Lifts the exclusions of an agent that the cluster has found sick. */
  public Accepted readmitAgent(String id) throws InterruptedException {
    return tellAgent(id, "readmit");
  }

  /** Removes a lost agent that will not come back. */
  public Accepted removeAgent(String id) throws InterruptedException {
    return tellAgent(id, "remove");
  }

  /** Lets the jobs continue that are held because the log was restored from an old copy. */
  public Accepted continueJobs() throws InterruptedException {
    return calls.post("cluster/continue", calls.signedBody(), Accepted.class);
  }

  /** Adds a coordinator. */
  public Accepted.Membership addMember(NewMember member) throws InterruptedException {
    return calls.post("members", member.into(calls.signedBody()), Accepted.Membership.class);
  }

  /** Removes a coordinator. */
  public Accepted.Membership removeMember(String id) throws InterruptedException {
    return calls.post(member(id) + "/remove", calls.signedBody(), Accepted.Membership.class);
  }

  /** Replaces a coordinator with a new one, in one step. */
  public Accepted.Membership replaceMember(String id, NewMember by) throws InterruptedException {
    return calls.post(
        member(id) + "/replace", by.into(calls.signedBody()), Accepted.Membership.class);
  }

  /** Makes this coordinator the leader. */
  public Accepted.Transfer transferLeadershipTo(String id) throws InterruptedException {
    return calls.post("leader/transfer", calls.signedBody().put("to", id), Accepted.Transfer.class);
  }

  /** Makes another coordinator the leader, if this one still leads. */
  public Accepted.Transfer transferLeadershipFrom(String id) throws InterruptedException {
    return calls.post(
        "leader/transfer", calls.signedBody().put("from", id), Accepted.Transfer.class);
  }

  /** Finds the orphaned files in the blob store, and deletes nothing. */
  public OrphanInfo findOrphans() throws InterruptedException {
    return calls.read(calls.transport().getSlow("gc/plan"), OrphanInfo.class);
  }

  /** Deletes the orphaned files in the blob store. */
  public OrphanInfo.Deletion deleteOrphans() throws InterruptedException {
    return calls.postSlow("gc/run", calls.body(), OrphanInfo.Deletion.class);
  }

  /** Sends a GET request to {@code /api/v1/PATH}, for a route that this client does not know. */
  public JsonNode rawGet(String path) throws InterruptedException {
    return calls.transport().get(path);
  }

  /** Posts JSON to {@code /api/v1/PATH}, for a route that this client does not know. */
  public JsonNode rawPost(String path, JsonNode body) throws InterruptedException {
    return calls.transport().post(path, body, calls.who());
  }

  private Accepted tellAgent(String id, String verb) throws InterruptedException {
    return calls.post(
        "agents/" + Calls.segment("agent's id", id) + "/" + verb,
        calls.signedBody(),
        Accepted.class);
  }

  private static String member(String id) {
    return "members/" + Calls.segment("coordinator's id", id);
  }
}
