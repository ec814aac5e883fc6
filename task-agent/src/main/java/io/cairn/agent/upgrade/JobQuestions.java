package io.cairn.agent.upgrade;

import io.cairn.agent.GraphJson;
import io.cairn.agent.OneLine;
import io.cairn.agent.code.DeploymentException;
import io.cairn.agent.code.EntryClasses;
import io.cairn.agent.code.JobCode;
import io.cairn.agent.code.JobJars;
import io.cairn.api.JobArguments;
import io.cairn.api.JobPlan;
import io.cairn.process.threads.Daemons;
import io.cairn.protocol.v1.PlanAnswer;
import io.cairn.protocol.v1.PlanQuestion;
import io.cairn.storage.state.StateOutline;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Tells the leading coordinator, on request, which job a jar defines. The leader asks when a user
 * submits a jar from a browser, or applies a job. It may also ask for a {@link VersionCheck}. To
 * answer, this class runs the code that defines the job, as a deployment would. Each question gets
 * its own thread, because user code may never return. If too many questions are in progress, new
 * ones are ignored, and the leader asks another agent. This class is thread-safe.
 */
public final class JobQuestions {
  /** The maximum number of questions that are answered at the same time. */
  private static final int MOST = 2;

  private final JobJars jars;
  private final VersionCheck versions;
  private final AtomicInteger open = new AtomicInteger();
  private final ConcurrentLinkedQueue<PlanAnswer> answers = new ConcurrentLinkedQueue<>();

  public JobQuestions(JobJars jars, VersionCheck versions) {
    this.jars = jars;
    this.versions = versions;
  }

  /** Starts answering a question, and returns at once. */
  public void ask(PlanQuestion question) {
    if (open.incrementAndGet() > MOST) {
      open.decrementAndGet();
      return; // the leader will ask another agent
    }
    Runnable work =
        () -> {
          try {
            answers.add(answer(question).setNumber(question.getNumber()).build());
          } finally {
            open.decrementAndGet();
          }
        };
    Daemons.of("job-question", work).start();
  }

  /** Returns the answers that have been found since the last call. */
  public List<PlanAnswer> answers() {
    List<PlanAnswer> found = new ArrayList<>();
    for (PlanAnswer next = answers.poll(); next != null; next = answers.poll()) {
      found.add(next);
    }
    return found;
  }

  private PlanAnswer.Builder answer(PlanQuestion question) {
    PlanAnswer.Builder answer = PlanAnswer.newBuilder();
    Map<String, StateOutline> outlines;
    LossCheck losses;
    try {
      outlines = versions.outlines(question.getCheck());
      losses = versions.losses(question.getCheck());
    } catch (IOException | RuntimeException e) {
      return answer.setUnreadableState(OneLine.of(e));
    }
    try (JobJars.Pinned files = jars.fetch(question.getJarSha256(), question.getLibrariesList())) {
      if (question.getEntryClass().isEmpty()) {
        return answer.addAllEntryClasses(EntryClasses.in(files.classPath()));
      }
      Map<String, String> arguments = question.getArgumentsMap();
      if (question.hasCheck()) {
        JobArguments given = JobArguments.of(arguments);
        return answer.addAllChecks(
            JobCode.using(
                files.classPath(),
                question.getEntryClass(),
                given,
                job -> versions.run(question.getCheck(), job, given, outlines, losses)));
      }
      JobPlan plan = JobCode.plan(files.classPath(), question.getEntryClass(), arguments);
      return answer.setGraph(GraphJson.of(plan).toString());
    } catch (IOException | DeploymentException e) {
      return answer.setRefusal(String.valueOf(e.getMessage()));
    } catch (Throwable e) { // user code may throw anything at all
      return answer.setRefusal(OneLine.of(e));
    }
  }
}
