package io.cairn.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.cairn.api.BadRecordPolicy;
import io.cairn.api.DeadLetter;
import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobDefinition;
import io.cairn.api.Serializers;
import io.cairn.api.generator.GeneratorSource;
import io.cairn.local.LocalJob;
import io.cairn.local.LocalJobException;
import io.cairn.testing.SteppedJob;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The rules on H2, and those that do not depend on the database. */
@Tag("slow")
class H2RulesTest extends TableRules {
  @Override
  Tables tables() {
    return new Tables("jdbc:h2:mem:rules;DB_CLOSE_DELAY=-1");
  }

  @Test
  void eachRunOfASteppedJobHasWrittenItsRowsWhenItEnds() throws Exception {
    tables().execute("create table stepped (id int, body varchar)");
    Job job =
        (define, arguments) ->
            define
                .source(
                    "notes",
                    1,
                    () -> new GeneratorSource<>(i -> new Note((int) i, "a"), 10, 0),
                    Serializers.records(Note.class))
                .sink("out", 1, database().insert(Note.class, "stepped"));

    for (int run = 1; run <= 2; run++) {
      try (SteppedJob stepped = SteppedJob.start(JobDefinition.of(job, JobArguments.none()))) {
        stepped.end();
        assertEquals(List.of("" + 10 * run), tables().rows("select count(*) from stepped"));
      }
    }
  }

  @Test
  void theLastRecordOfEachKeyStaysWhenTheSinkIsWiderThanItsInput() throws Exception {
    tables().execute("create table latest (id int primary key, body varchar)");
    Job job =
        (define, arguments) ->
            define
                .source(
                    "notes",
                    1,
                    () -> new GeneratorSource<>(i -> new Note((int) i % 50, "" + i / 50), 500, 0),
                    Serializers.records(Note.class))
                .sink("out", 3, database().upsert(Note.class, "latest", "id"));

    LocalJob.run(job, Map.of());

    assertEquals(List.of("9:50"), tables().rows("select body, count(*) from latest group by body"));
  }

  @Test
  void aRefusedRowGoesToTheDeadLetterSinkOfTheJobUnlessTheJobChoosesToFail() throws Exception {
    tables()
        .execute(
            "create table brief (id int, body varchar(1))",
            "create table letters (kind varchar, operator varchar, position varchar,"
                + " text varchar, reason varchar)");

    LocalJob.run(withDeadLetterSink(database()), Map.of());

    assertEquals(List.of("0", "1"), tables().rows("select id from brief order by id"));
    assertEquals(
        List.of("REFUSED:out:{\"id\":2,\"body\":\"aa\"}"),
        tables().rows("select kind, operator, text from letters"));
    Job failing = withDeadLetterSink(database().onBadRecord(BadRecordPolicy.fail()));
    Exception thrown = assertThrows(LocalJobException.class, () -> LocalJob.run(failing, Map.of()));
    Tables.assertSays(Tables.trace(thrown), "bad record at", "table brief");
  }

  private Job withDeadLetterSink(Database output) {
    return (define, arguments) ->
        define
            .deadLetters("letters", database().insert(DeadLetter.class, "letters"))
            .source(
                "notes",
                1,
                () -> new GeneratorSource<>(i -> new Note((int) i, "a".repeat((int) i)), 3, 0),
                Serializers.records(Note.class))
            .sink("out", 1, output.insert(Note.class, "brief"));
  }
}
