package io.cairn.coordinator.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.coordinator.state.event.MemberEvent;
import io.cairn.coordinator.state.value.RuleLevel;
import io.cairn.process.security.Role;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Who owns a job that is on a list. Each person has the name of their role. */
@Tag("slow")
class ListOwnerTest {
  private static final String LISTED =
      "{\"policy\":{\"jobList\":1}," + AdminFixture.submission("shop", 1).substring(1);

  @TempDir Path directory;
  private AccessFixture access;

  @BeforeEach
  void start() throws Exception {
    access = new AccessFixture(directory);
  }

  @AfterEach
  void stop() {
    access.close();
  }

  private void raiseTo(int level) {
    access.admin.replica.applyAsOther(List.of(new MemberEvent.FormatRaised(level)));
  }

  private int submit(Role who) throws Exception {
    return access
        .as(who, "POST", "/api/v1/jobs", LISTED.replace("submit-shop", who.word()))
        .status();
  }

  private void command(Role who, String path, String fields) throws Exception {
    String body = "{%s'who':'claimed','requestId':'%s'}".formatted(fields, UUID.randomUUID());
    AdminFixture.Answer answer =
        access.as(who, "POST", "/api/v1/jobs/shop/" + path, body.replace('\'', '"'));
    assertEquals(200, answer.status(), answer::text);
  }

  private String owner() throws Exception {
    return access
        .as(Role.VIEWER, "GET", "/api/v1/jobs/shop/settings", "")
        .json()
        .path("listOwner")
        .asText("absent");
  }

  @Test
  void onlyWhoeverNamesTheListBecomesTheOwner() throws Exception {
    raiseTo(RuleLevel.LIST_OWNERS);
    assertEquals(200, submit(Role.OPERATOR));
    assertEquals(409, submit(Role.ADMIN));
    command(Role.ADMIN, "settings", "'settings':{'retained':5},");
    command(Role.ADMIN, "stop", "'mode':'CANCEL',");
    command(Role.ADMIN, "restart", "");
    assertEquals(2, access.admin.replica.state().lastJob());
    assertEquals("operator", owner());

    command(Role.ADMIN, "settings", "'settings':{'jobList':1},");
    assertEquals("admin", owner());
    command(Role.ADMIN, "settings", "'settings':{'jobList':0},");
    assertEquals("", owner());
  }

  @Test
  void aJobOfAnOlderFormatLevelHasNoOwnerUntilItIsAdopted() throws Exception {
    raiseTo(RuleLevel.LIST_OWNERS - 1);
    assertEquals(200, submit(Role.OPERATOR));
    command(Role.OPERATOR, "settings", "'settings':{'jobList':2},");
    assertEquals("absent", owner());

    raiseTo(RuleLevel.LIST_OWNERS);
    assertEquals("", owner());
    command(Role.OPERATOR, "settings", "'settings':{'jobList':2},");
    assertEquals("operator", owner());
  }
}
