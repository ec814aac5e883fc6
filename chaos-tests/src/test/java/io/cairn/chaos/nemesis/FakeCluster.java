package io.cairn.chaos.nemesis;

import io.cairn.admin.AdminClient;
import io.cairn.process.HostPort;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;

/** Names without processes, of whom one leads, for what is drawn from them. */
record FakeCluster(List<String> coordinators, List<String> agents, String leader)
    implements Cluster {
  @Override
  public List<String> stores() {
    return List.of();
  }

  @Override
  public long pid(String name) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Path directory(String name) {
    throw new UnsupportedOperationException();
  }

  @Override
  public List<HostPort> addresses(String coordinator) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void kill(String name) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void stop(String name) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void start(String name) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void pause(String name) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void resume(String name) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void awaitServing(String name) {
    throw new UnsupportedOperationException();
  }

  @Override
  public boolean serves(String name) {
    throw new UnsupportedOperationException();
  }

  @Override
  public OptionalInt exitCode(String name) {
    throw new UnsupportedOperationException();
  }

  @Override
  public List<String> log(String name) {
    throw new UnsupportedOperationException();
  }

  @Override
  public String replace(String coordinator) {
    throw new UnsupportedOperationException();
  }

  @Override
  public AdminClient admin() {
    throw new UnsupportedOperationException();
  }

  @Override
  public AdminClient admin(List<String> of) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Path history(String name) {
    throw new UnsupportedOperationException();
  }
}
