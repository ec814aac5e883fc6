package io.cairn.cli.state;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.cairn.admin.AdminClient;
import io.cairn.admin.answer.JobInfo;
import io.cairn.cli.CliException;
import io.cairn.cli.TypedPlace;
import io.cairn.cli.client.AdminOptions;
import io.cairn.cli.offline.CheckpointAddress;
import io.cairn.cli.offline.StoredCheckpoint;
import io.cairn.coordinator.store.StorePaths;
import io.cairn.process.ExitCode;
import io.cairn.statereader.InspectException;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.BlobStores;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Implements {@code cairn state find}, which lists what still holds a key. */
@Command(
    name = "find",
    description = {
      "List every checkpoint and savepoint that holds a key.",
      "",
      "The command searches the files of all jobs of the name, including ended jobs, imported"
          + " savepoints, and jobs that started from their state. It also finds rows that are"
          + " deleted but still in a file. It prints the commands that delete what it has found."
    },
    footer = {
      "",
      "Examples:",
      "  cairn state find shop --key 4711",
      "  cairn state find shop --key 4711 --also file:///backup/cairn"
    },
    mixinStandardHelpOptions = true)
final class FindCommand implements Callable<Integer> {
  private static final Pattern NUMBER = Pattern.compile("(?:job-|id:)?([1-9][0-9]{0,17})");
  private static final String DELETE = "cairn checkpoint delete ";

  @Mixin private CheckpointAddress address = new CheckpointAddress();
  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "JOB",
      description = "The job's name or id (default: all jobs).")
  private @Nullable String job;

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "OPERATOR",
      description = "The operator's id (default: all operators with keys of this type).")
  private @Nullable String operator;

  @Option(
      names = KeyOption.DECLARED,
      required = true,
      paramLabel = "KEY",
      description = "The key: a text or a number as it is, and a record as JSON.")
  private String key = "";

  @Option(
      names = "--also",
      paramLabel = "URI",
      description = "Another store to search, such as the target of backups; may be repeated.")
  private List<String> others = new ArrayList<>();

  /** The jobs that the cluster knows, or null if the user has named only a store. */
  private @Nullable SortedMap<Long, JobInfo> known;

  /** The ids of the cluster's jobs that are searched. */
  private final Set<Long> chosen = new HashSet<>();

  private @Nullable String name;

  @Override
  public Integer call() throws InterruptedException {
    AdminOptions admin = address.admin();
    if (admin.namesCluster()) {
      SortedMap<Long, JobInfo> jobs = new TreeMap<>();
      admin.ask(AdminClient::jobs).forEach(one -> jobs.put(one.id(), one));
      known = jobs;
    }
    Set<String> roots = new LinkedHashSet<>(List.of(shown(address.storeRoot())));
    others.forEach(other -> roots.add(shown(other)));
    KeySearch search = new KeySearch(key, operator);
    ObjectNode answer = JsonNodeFactory.instance.objectNode().put("key", key);
    ArrayNode holders = answer.putArray("holders");
    boolean own = true;
    for (String root : roots) {
      try (BlobStore store = BlobStores.open(TypedPlace.uri(root), address.hadoop())) {
        searchStore(store, root, own, search, holders);
      } catch (IOException e) {
        throw new CliException(ExitCode.FAILED, e.getMessage() + ", in " + root, e);
      }
      own = false;
    }
    try {
      search.checkKey();
    } catch (InspectException e) {
      throw new CliException(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
    }
    if (job != null && search.searched() == 0 && chosen.isEmpty()) {
      throw new CliException(ExitCode.FAILED, "there is no job '" + job + "' in " + roots);
    }
    ArrayNode notSearched = answer.put("searched", search.searched()).putArray("notSearched");
    search.notSearched().forEach(notSearched::add);
    otherOrigins(roots).forEach(notSearched::add);
    address.output().show(spec, answer, FindLines::of);
    return ExitCode.OK;
  }

  private static String shown(String root) {
    URI uri = TypedPlace.uri(root);
    return OpenState.uriOf(uri, "");
  }

  private void searchStore(
      BlobStore store, String root, boolean own, KeySearch search, ArrayNode holders)
      throws IOException {
    List<Long> ids = StoredJob.ids(store);
    if (own) {
      choose(store);
    }
    List<StoredJob> nameless = new ArrayList<>();
    boolean any = false;
    for (long id : ids) {
      JobInfo info = own && known != null ? known.get(id) : null;
      if (info != null && !chosen.contains(id)) {
        continue;
      }
      // A running job deletes its checkpoints soon, so each job is read just before its search.
      StoredJob stored = StoredJob.read(store, id);
      any |= !stored.roots().isEmpty();
      if (stored.checkpoints().isEmpty()) {
        nameless.add(stored);
      } else if (info != null || isWanted(stored)) {
        add(search.search(store, root, stored), store, root, own, holders);
      }
    }
    // These come last, because only a checkpoint says how the key is serialized.
    for (StoredJob stored : nameless) {
      add(search.search(store, root, stored), store, root, own, holders);
    }
    if (!any && !own) {
      search.notSearched().add(root + " has no checkpoints or savepoints");
    }
  }

  /** Finds the job's name, its jobs, and the jobs of other names that started from their state. */
  private void choose(BlobStore store) throws IOException {
    name = job == null ? null : job.replaceFirst("^name:", "");
    Matcher number = NUMBER.matcher(job == null ? "" : job);
    SortedMap<Long, JobInfo> jobs = known == null ? new TreeMap<>() : known;
    if (number.matches() && jobs.values().stream().noneMatch(one -> one.name().equals(job))) {
      long id = Long.parseLong(number.group(1));
      JobInfo info = jobs.get(id);
      List<StoredCheckpoint> stored = StoredJob.read(store, id).checkpoints();
      if (info != null || !stored.isEmpty()) {
        name = info != null ? info.name() : stored.get(0).metadata().spec().name();
      }
    }
    Set<String> names = new HashSet<>();
    for (JobInfo one : jobs.values()) {
      JobInfo.Origin origin = one.origin();
      if (name == null
          || one.name().equals(name)
          || names.contains(one.name())
          || (origin != null && chosen.contains(origin.jobId()))) {
        chosen.add(one.id());
        names.add(one.name());
      }
    }
  }

  private boolean isWanted(StoredJob stored) {
    return name == null
        || stored.isNamed(name)
        || chosenJobs().stream().anyMatch(one -> stored.isNamed(one.name()));
  }

  private List<JobInfo> chosenJobs() {
    return known == null
        ? List.of()
        : known.values().stream().filter(one -> chosen.contains(one.id())).toList();
  }

  /** Names the other stores from which jobs have started. They may be gone, so none is opened. */
  private Set<String> otherOrigins(Set<String> roots) {
    Set<String> notes = new LinkedHashSet<>();
    for (JobInfo one : chosenJobs()) {
      JobInfo.Origin origin = one.origin();
      String store = origin == null ? null : origin.store();
      if (store != null && !store.isEmpty() && !roots.contains(shown(store))) {
        notes.add(
            "the store from which job-%d was restored; add --also %s".formatted(one.id(), store));
      }
    }
    return notes;
  }

  private void add(
      List<KeySearch.Holder> found, BlobStore store, String root, boolean own, ArrayNode holders)
      throws IOException {
    for (KeySearch.Holder holder : found) {
      StoredCheckpoint checkpoint = holder.checkpoint();
      JobInfo info = own && known != null ? known.get(holder.job()) : null;
      boolean inJob = holder.root().equals("jobs/" + holder.job());
      boolean running = inJob && info != null && !info.hasEnded();
      if (checkpoint == null && running && found.size() > 1) {
        continue; // These are probably the segments of a checkpoint that began after the listing.
      }
      boolean imported = store.exists(holder.root() + "/" + StorePaths.IMPORT_MARKER);
      boolean listed = own && holder.job() != 0 && !imported && (known == null || info != null);
      ObjectNode one = holders.addObject().put("jobId", holder.job());
      String command = DELETE + root + holder.root() + (inJob ? " --all" : "");
      if (checkpoint == null) {
        one.put("kind", "leftover files").put("directory", root + holder.root());
        command = listed ? "cairn gc run" : command;
      } else {
        String savepoint = checkpoint.metadata().savepoint();
        one.put("jobId", checkpoint.metadata().job().value());
        one.put("job", checkpoint.metadata().spec().name());
        one.put("kind", inJob ? "checkpoint" : imported ? "imported savepoint" : "savepoint");
        one.put("checkpoint", checkpoint.metadata().checkpoint().value());
        one.put("savepoint", savepoint).put("directory", root + checkpoint.directory());
        if (listed) {
          command =
              inJob
                  ? DELETE + "job-" + holder.job() + " --all"
                  : "cairn savepoint delete job-" + holder.job() + " " + savepoint;
        }
      }
      one.put("holds", holder.holds().words()).put("otherStore", !own);
      one.put("deleteWith", running && checkpoint != null ? "" : command);
    }
  }
}
