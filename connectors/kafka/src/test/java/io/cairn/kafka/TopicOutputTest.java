package io.cairn.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.BadRecordPolicy;
import io.cairn.api.JobDefinitionException;
import io.cairn.formats.Messages;
import io.cairn.process.FreePorts;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.ConnectException;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a sink decides before any broker is asked. */
@Tag("slow")
class TopicOutputTest {
  /** A stand-in for the record "r", with the reason "a" and the detail "b". */
  private static final String GOLDEN_STAND_IN =
      "0012286e6f742073657269616c697a61626c6529"
          + "ffffffff"
          + "ffffffffffffffff"
          + "ffffffff"
          + "0000000172"
          + "0002"
          + "0006726561736f6e0000000161"
          + "000664657461696c0000000162";

  private Kafka kafka;

  @BeforeEach
  void nameABrokerThatIsNotThere() throws IOException {
    kafka = Kafka.at("127.0.0.1:" + FreePorts.find(1).get(0));
  }

  private static String finalFailureOf(TopicOutput<String> output) {
    Exception failure =
        assertThrows(IllegalStateException.class, () -> DrivenSink.write(output, List.of("4711")));
    return SinkErrors.causes(failure).toString();
  }

  @Test
  void aStandInOfAnEarlierCheckpointIsRecognized() throws Exception {
    byte[] bytes = HexFormat.of().parseHex(GOLDEN_STAND_IN);

    Message read = new MessageBytes().read(new DataInputStream(new ByteArrayInputStream(bytes)));

    assertEquals(new MessageFault("a", "b"), Staging.faultOf(read));
  }

  @Test
  void aRecordThatCannotBeSerializedIsNamedWithoutItsValues() {
    var output =
        kafka.sink("out", Messages.text()).key(text -> Integer.valueOf(text + "x")).atLeastOnce();

    String failure = finalFailureOf(output);

    assertTrue(failure.contains("record 1 of job 7, out instance 0"), failure);
    assertTrue(failure.contains("NumberFormatException"), failure);
    assertFalse(failure.contains("4711"), failure);
  }

  @Test
  void anOutageWhileSerializingIsNoBadRecord() {
    TopicOutput.Writing<String> away =
        text -> {
          throw new ConnectException("refused");
        };
    var output =
        new TopicOutput<>(kafka, "out", () -> away, false).onBadRecord(BadRecordPolicy.skip());

    assertThrows(ConnectException.class, () -> DrivenSink.write(output, List.of("a")));
  }

  @Test
  void theRecordsOfAKeyTakeOnePathEvenIfTheKeyFunctionThrows() {
    TopicOutput<String> plain = kafka.sink("out", Messages.text());
    Function<? super String, ?> path =
        plain
            .key(text -> text.charAt(0))
            .changing((text, message) -> message)
            .atLeastOnce()
            .outputKey()
            .orElseThrow()
            .selector();

    assertEquals(path.apply("a1"), path.apply("a2"));
    assertNotEquals(path.apply("a1"), path.apply("b1"));
    assertEquals(0, path.apply(""));
    assertEquals(Optional.empty(), plain.outputKey());
  }

  @Test
  void propertiesThatCannotWorkFailTheTaskInsteadOfBeingTriedForever() {
    String failure =
        finalFailureOf(kafka.property("acks", "two").sink("out", Messages.text()).atLeastOnce());
    String ofAdmin =
        finalFailureOf(kafka.property("security.protocol", "TLS").sink("out", Messages.text()));

    assertTrue(failure.contains("configuration acks"), failure);
    assertTrue(ofAdmin.contains("configuration security.protocol"), ofAdmin);
  }

  @Test
  void noFailureShowsAPassword() {
    Kafka malformed =
        kafka
            .property("security.protocol", "SASL_PLAINTEXT")
            .property("sasl.jaas.config", "a.Module required password=open sesame;");
    Kafka misplaced = kafka.property("ssl.key.password", "sesame").property("retries", "sesame");

    for (String failure :
        List.of(
            finalFailureOf(malformed.sink("out", Messages.text())),
            finalFailureOf(misplaced.sink("out", Messages.text())),
            assertThrows(JobDefinitionException.class, () -> Kafka.at("me:sesame@127.0.0.1:1"))
                .getMessage())) {
      assertFalse(failure.contains("sesame"), failure);
    }
  }

  @Test
  void deadLettersNeedALegalTopicOfTheirOwn() {
    TopicOutput<String> output = kafka.sink("out", Messages.text());

    for (String topic : List.of("out", "a b", "", Marks.TOPIC)) {
      assertThrows(JobDefinitionException.class, () -> output.deadLettersTo(topic));
    }
    assertTrue(Destinations.isLegal(DeadLetterTopic.defaultFor("x".repeat(249))));
  }
}
