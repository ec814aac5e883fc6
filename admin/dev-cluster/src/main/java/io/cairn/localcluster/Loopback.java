package io.cairn.localcluster;

import io.cairn.localcluster.Surroundings.Address;
import io.cairn.process.FreePorts;
import io.cairn.process.HostPort;
import io.cairn.process.LoopbackAddress;
import java.io.IOException;
import java.util.List;

/** Gives the processes of a local cluster free ports on loopback. No port is handed out twice. */
public class Loopback implements Surroundings {
  private static final String HOST = LoopbackAddress.host();
  private static final int PORTS_OF_COORDINATOR = 3;

  @Override
  public List<Address> ofCoordinator(String id) throws IOException {
    return FreePorts.find(PORTS_OF_COORDINATOR).stream().map(Loopback::address).toList();
  }

  /** Returns port 0, so the agent picks a free port itself at each start. */
  @Override
  public Address ofAgent(String id) {
    return address(0);
  }

  private static Address address(int port) {
    HostPort address = new HostPort(HOST, port);
    return new Address(address, address);
  }
}
