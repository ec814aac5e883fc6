package io.cairn.protocol;

import com.google.protobuf.ByteString;
import io.cairn.protocol.v1.Deploy;
import io.cairn.protocol.v1.PlaceColumns;
import io.cairn.protocol.v1.TaskPlace;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/**
 * Packs the places of a job's tasks. Each agent of a job gets the places of all its tasks. As a
 * plain list, 10,000 places take 300 kB, which the leader would encode once for each agent. Packed,
 * they take a few bytes for each agent, and are encoded only once.
 */
public final class PackedPlaces {
  /** The limit on the unpacked columns, which is that of a frame. */
  private static final int MAX_BYTES = 4 << 20;

  /** Ten times the number of tasks that a job may have. */
  private static final int MAX_PLACES = 100_000;

  private PackedPlaces() {}

  /** Returns the value of {@code packed_places} for these places. */
  public static ByteString pack(List<TaskPlace> places) {
    PlaceColumns.Builder columns = PlaceColumns.newBuilder();
    Map<TaskPlace, Integer> agents = new HashMap<>();
    TaskPlace before = TaskPlace.getDefaultInstance();
    int indexBefore = 0;
    for (TaskPlace place : places) {
      TaskPlace agent = with(place, 0, 0);
      int index = agents.computeIfAbsent(agent, first -> columns.getAgentsCount());
      if (index == columns.getAgentsCount()) {
        columns.addAgents(agent);
      }
      columns
          .addAgent(index - indexBefore)
          .addPart(place.getPart() - before.getPart())
          .addAttempt(place.getAttempt() - before.getAttempt());
      before = place;
      indexBefore = index;
    }
    ByteString.Output bytes = ByteString.newOutput();
    try (OutputStream packed = new DeflaterOutputStream(bytes)) {
      columns.build().writeTo(packed);
    } catch (IOException e) {
      throw new UncheckedIOException("writing to memory has failed", e);
    }
    return ByteString.copyFrom(bytes.toByteString().asReadOnlyByteBuffer());
  }

  /**
   * Returns the deployment with its places as a plain list.
   *
   * @throws IOException if the packed places are malformed
   */
  public static Deploy unpacked(Deploy deploy) throws IOException {
    if (deploy.getPackedPlaces().isEmpty()) {
      return deploy;
    }
    PlaceColumns columns = columns(deploy.getPackedPlaces());
    Deploy.Builder plain = deploy.toBuilder().clearPackedPlaces();
    int index = 0;
    int part = 0;
    long attempt = 0;
    for (int task = 0; task < columns.getAgentCount(); task++) {
      index += columns.getAgent(task);
      part += columns.getPart(task);
      attempt += columns.getAttempt(task);
      if (index < 0 || index >= columns.getAgentsCount()) {
        throw new IOException("the place of task " + task + " names no agent");
      }
      plain.addPlaces(with(columns.getAgents(index), part, attempt));
    }
    return plain.build();
  }

  private static PlaceColumns columns(ByteString packed) throws IOException {
    try (InputStream in = new InflaterInputStream(packed.newInput())) {
      PlaceColumns columns = PlaceColumns.parseFrom(in.readNBytes(MAX_BYTES));
      int tasks = columns.getAgentCount();
      if (in.read() >= 0 || tasks > MAX_PLACES) {
        throw new IOException("the deployment has too many places");
      }
      if (columns.getPartCount() != tasks || columns.getAttemptCount() != tasks) {
        throw new IOException("the columns of the places differ in length");
      }
      return columns;
    }
  }

  private static TaskPlace with(TaskPlace place, int part, long attempt) {
    return place.getPart() == part && place.getAttempt() == attempt
        ? place
        : place.toBuilder().setPart(part).setAttempt(attempt).build();
  }
}
