package io.cairn.changes;

import static net.bytebuddy.matcher.ElementMatchers.isDeclaredBy;
import static net.bytebuddy.matcher.ElementMatchers.named;
import static net.bytebuddy.matcher.ElementMatchers.namedOneOf;
import static net.bytebuddy.matcher.ElementMatchers.not;
import static net.bytebuddy.matcher.ElementMatchers.returns;
import static net.bytebuddy.matcher.ElementMatchers.takesArguments;

import io.cairn.admin.DirectRequests;
import io.cairn.simulation.PlantedClassLoader;
import java.lang.reflect.Method;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import net.bytebuddy.asm.AsmVisitorWrapper;
import net.bytebuddy.asm.MemberSubstitution;
import net.bytebuddy.description.method.MethodDescription;
import net.bytebuddy.matcher.ElementMatcher;

/**
 * Loads the product anew, with its waits and its HTTP requests redirected to a {@link
 * SimulatedCluster}. The public static methods are the replacements.
 */
public final class VirtualTime {
  /** Byte Buddy cannot read the methods that the compiler generates for a record. */
  private static final ElementMatcher<MethodDescription> WRITTEN =
      not(namedOneOf("equals", "hashCode", "toString"));

  private VirtualTime() {}

  /**
   * Calls {@link SimulatedCluster#run} in such a product.
   *
   * @param bugs the bugs to plant, by the name of the class
   */
  static List<?> run(
      Map<String, AsmVisitorWrapper> bugs,
      boolean upserts,
      long firstSeed,
      int seeds,
      int maxFailures)
      throws ReflectiveOperationException {
    Map<String, AsmVisitorWrapper> changes = new HashMap<>(redirections());
    bugs.forEach((type, bug) -> changes.merge(type, bug, AsmVisitorWrapper.Compound::new));
    return (List<?>)
        new PlantedClassLoader(changes, true)
            .loadClass(SimulatedCluster.class.getName())
            .getMethod("run", boolean.class, long.class, int.class, int.class)
            .invoke(null, upserts, firstSeed, seeds, maxFailures);
  }

  private static Map<String, AsmVisitorWrapper> redirections() {
    AsmVisitorWrapper waits =
        MemberSubstitution.relaxed()
            .method(named("sleep").and(isDeclaredBy(Thread.class)))
            .replaceWith(own("sleep"))
            .method(named("sleep").and(isDeclaredBy(TimeUnit.class)))
            .replaceWith(own("sleepIn"))
            .method(named("nanoTime"))
            .replaceWith(own("nanoTime"))
            .on(WRITTEN);
    AsmVisitorWrapper noClient =
        MemberSubstitution.relaxed()
            .method(named("build").and(returns(HttpClient.class)))
            .stub()
            .on(WRITTEN);
    return Map.of(
        "io.cairn.cli.changes.ChangeWatch",
        waits,
        "io.cairn.cli.changes.JobStart",
        waits,
        "io.cairn.cli.changes.JobRescaleCommand",
        waits,
        "io.cairn.cli.client.Confirmation",
        MemberSubstitution.relaxed().method(named("line")).stub().on(WRITTEN),
        "io.cairn.admin.Connections",
        noClient,
        "io.cairn.coordinator.cluster.PeerClient",
        noClient,
        "io.cairn.admin.Transport",
        MemberSubstitution.relaxed()
            .method(named("call"))
            .replaceWith(method(DirectRequests.class, "call"))
            .method(named("slow"))
            .replaceWith(method(DirectRequests.class, "slow"))
            .on(WRITTEN),
        "io.cairn.coordinator.admin.AdminServer",
        MemberSubstitution.relaxed()
            .method(named("pool").and(takesArguments(3)))
            .replaceWith(own("pool"))
            .method(named("pool").and(takesArguments(2)))
            .replaceWith(own("watchedPool"))
            .on(WRITTEN),
        "io.cairn.agent.runtime.RetryingSinkCalls",
        MemberSubstitution.relaxed()
            .method(named("sleep"))
            .replaceWith(own("awaitStore"))
            .on(WRITTEN),
        "io.cairn.api.AsyncOperator",
        MemberSubstitution.relaxed()
            .method(named("take").and(takesArguments(0)))
            .replaceWith(own("awaitAnswer"))
            .method(named("poll").and(takesArguments(2)))
            .replaceWith(own("awaitAnswerWithin"))
            .on(WRITTEN));
  }

  private static Method own(String name) {
    return method(VirtualTime.class, name);
  }

  private static Method method(Class<?> type, String name) {
    return Arrays.stream(type.getDeclaredMethods())
        .filter(each -> each.getName().equals(name))
        .findFirst()
        .orElseThrow();
  }

  public static void sleep(long millis) throws Exception {
    SimulatedCluster.current().pass(Duration.ofMillis(millis));
  }

  public static void sleepIn(TimeUnit unit, long time) throws Exception {
    sleep(unit.toMillis(time));
  }

  public static long nanoTime() {
    return TimeUnit.MILLISECONDS.toNanos(SimulatedCluster.current().elapsedMillis());
  }

  public static void awaitStore(TimeUnit unit, long time) throws InterruptedException {
    SimulatedCluster.current().job().awaitStore();
  }

  public static Object awaitAnswer(BlockingQueue<?> answers) {
    SimulatedCluster.current().job().answerCalls(() -> true);
    return answers.remove();
  }

  public static Object awaitAnswerWithin(BlockingQueue<?> answers, long time, TimeUnit unit) {
    return awaitAnswer(answers);
  }

  /** Returns a pool that works on the caller's thread. */
  public static ExecutorService pool(String name, int threads, int waiting) {
    return new ThreadPoolExecutor(0, 1, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>()) {
      @Override
      public void execute(Runnable work) {
        work.run();
      }
    };
  }

  public static ExecutorService watchedPool(Object watch, int threads, ThreadFactory factory) {
    return pool("", threads, 0);
  }
}
