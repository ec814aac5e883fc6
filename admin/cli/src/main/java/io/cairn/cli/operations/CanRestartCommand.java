package io.cairn.cli.operations;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.cairn.admin.AdminClient;
import io.cairn.admin.JobClient;
import io.cairn.admin.answer.ClusterInfo;
import io.cairn.admin.answer.JobInfo;
import io.cairn.cli.client.AdminOptions;
import io.cairn.process.ExitCode;
import io.cairn.process.text.VisibleText;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * Implements {@code cairn cluster can-restart}, which collects the facts for a {@link
 * RestartCheck}.
 */
@Command(
    name = "can-restart",
    description = {
      "Say whether coordinators or agents can be restarted now, and at what cost.",
      "",
      "The exit code is 0 for yes, and 1 for no or if the cluster cannot tell. Give several ids"
          + " for processes that stop together. The command changes and reserves nothing."
    },
    footer = {"", "Example:  cairn cluster can-restart c2 a2 && ssh host2 reboot"},
    mixinStandardHelpOptions = true)
public final class CanRestartCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private AdminOptions admin = new AdminOptions();

  @Parameters(
      paramLabel = "ID",
      arity = "1..*",
      description = "The id of a coordinator or an agent.")
  private List<String> ids = new ArrayList<>();

  @Override
  public Integer call() throws InterruptedException {
    RestartCheck check = admin.ask(this::check);
    boolean safe = check.obstacles().isEmpty();
    ObjectNode json = JsonNodeFactory.instance.objectNode().put("safe", safe);
    check.obstacles().forEach(json.putArray("obstacles")::add);
    check.costs().forEach(json.putArray("costs")::add);
    List<String> lines = new ArrayList<>();
    lines.add(
        (safe ? "Yes, %s can be restarted now." : "No, %s should not be restarted now.")
            .formatted(String.join(" and ", ids)));
    (safe ? check.costs() : check.obstacles())
        .forEach(line -> lines.add("- " + VisibleText.of(line)));
    admin.show(spec, json, same -> lines);
    return safe ? ExitCode.OK : ExitCode.FAILED;
  }

  private RestartCheck check(AdminClient client) throws InterruptedException {
    ClusterInfo cluster = client.cluster();
    ids.forEach(id -> ClusterCommand.requireKnown(cluster, id));
    List<RestartCheck.Job> jobs = new ArrayList<>();
    if (cluster.agents().stream().anyMatch(agent -> ids.contains(agent.id()))) {
      for (JobInfo listed : client.jobs()) {
        if (!listed.hasEnded()) {
          jobs.add(job(client.job(listed.id())));
        }
      }
    }
    return new RestartCheck(
        Set.copyOf(ids), client.health(), cluster.agents(), jobs, System.currentTimeMillis());
  }

  private RestartCheck.Job job(JobClient client) throws InterruptedException {
    JobInfo job = client.info();
    boolean here = job.placement().stream().anyMatch(task -> ids.contains(task.agent()));
    return new RestartCheck.Job(
        job,
        here && job.lastCompleted() > 0 ? client.checkpoint(job.lastCompleted()).stateBytes() : 0);
  }
}
