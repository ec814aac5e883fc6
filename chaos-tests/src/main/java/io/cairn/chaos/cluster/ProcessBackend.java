package io.cairn.chaos.cluster;

import io.cairn.chaos.faults.clock.FakeClock;
import io.cairn.chaos.faults.disk.SmallDisk;
import io.cairn.chaos.faults.net.FaultNetwork;
import io.cairn.chaos.faults.net.FrontedAddress;
import io.cairn.chaos.nemesis.Need;
import io.cairn.localcluster.Surroundings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Runs the cluster as processes on this machine. If the requested faults need them, this backend
 * provides a proxy between the processes, adjustable clocks for the coordinators, and disks that
 * can fail. Only the thread that starts the processes may use this class.
 */
public final class ProcessBackend implements Backend {
  private static final int PORTS_OF_COORDINATOR = 3;
  private static final int FIRST_AGENT = 100;

  private final Surroundings plain = Surroundings.loopback();
  private final Optional<FaultNetwork> network;
  private final Optional<Path> clockFiles;
  private final Optional<ProcessDisks> disks;
  private final Map<String, FakeClock> clocks = new LinkedHashMap<>();

  private ProcessBackend(
      Optional<FaultNetwork> network, Optional<Path> clockFiles, Optional<ProcessDisks> disks) {
    this.network = network;
    this.clockFiles = clockFiles;
    this.disks = disks;
  }

  /**
   * Creates a backend with the features that the plan needs.
   *
   * @param directory the directory for the clocks' offset files and the disk images
   * @throws IllegalArgumentException if this machine cannot provide one of the features
   */
  public static ProcessBackend of(ChaosClusterPlan plan, Path directory) throws IOException {
    Prerequisites.requireAll(plan);
    Optional<Path> clockFiles = Optional.empty();
    if (plan.needs().contains(Need.CLOCKS)) {
      clockFiles = Optional.of(Files.createDirectories(directory.resolve("clocks")));
    }
    Optional<ProcessDisks> disks =
        plan.needs().contains(Need.DISKS)
            ? Optional.of(ProcessDisks.below(directory.resolve("disks")))
            : Optional.empty();
    return new ProcessBackend(
        plan.needs().contains(Need.NETWORK)
            ? Optional.of(new FaultNetwork(plan.seed()))
            : Optional.empty(),
        clockFiles,
        disks);
  }

  @Override
  public Optional<FaultNetwork> network() {
    return network;
  }

  @Override
  public Optional<FakeClock> clock(String coordinator) {
    return Optional.ofNullable(clocks.get(coordinator));
  }

  @Override
  public Optional<SmallDisk> disk(String process) {
    return disks.flatMap(each -> each.of(process));
  }

  @Override
  public Path dataDir(String id, Path usual) {
    return disk(id).map(each -> each.path().resolve("data")).orElse(usual);
  }

  @Override
  public List<Address> ofCoordinator(String id) throws IOException {
    if (disks.isPresent()) {
      disks.get().make(id);
    }
    if (clockFiles.isPresent()) {
      clocks.put(id, new FakeClock(clockFiles.get().resolve(id)));
    }
    if (network.isEmpty()) {
      return plain.ofCoordinator(id);
    }
    List<Address> addresses = new ArrayList<>();
    for (int i = 0; i < PORTS_OF_COORDINATOR; i++) {
      addresses.add(behindFront(network.get(), id, number(id)));
    }
    return addresses;
  }

  @Override
  public Address ofAgent(String id) throws IOException {
    if (disks.isPresent()) {
      disks.get().make(id);
    }
    return network.isEmpty()
        ? plain.ofAgent(id)
        : behindFront(network.get(), id, FIRST_AGENT + number(id));
  }

  private static Address behindFront(FaultNetwork network, String id, int number)
      throws IOException {
    FrontedAddress address = FrontedAddress.free(number);
    network.front(id, address.front(), address.bind());
    return new Address(address.bind(), address.front());
  }

  /** Returns the number in a process name, such as 7 for {@code c7}. */
  private static int number(String id) {
    return Integer.parseInt(id.substring(1));
  }

  @Override
  public Map<String, String> environment(String id) {
    return clock(id).map(FakeClock::environment).orElse(Map.of());
  }

  @Override
  public void started(String id, long pid) {
    network.ifPresent(each -> each.attach(id, pid));
  }

  @Override
  public void close() throws IOException {
    if (network.isPresent()) {
      network.get().close();
    }
    if (disks.isPresent()) {
      disks.get().close();
    }
  }
}
