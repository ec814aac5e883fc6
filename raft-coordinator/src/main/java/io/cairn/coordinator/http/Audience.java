package io.cairn.coordinator.http;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.cairn.process.security.Principal;
import io.cairn.process.security.Role;
import io.cairn.process.text.PrivateText;
import io.cairn.process.text.UrlPasswords;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.function.UnaryOperator;

/**
 * Who reads a reply, which decides what becomes of its {@link PrivateText private parts}. Every
 * reply passes through {@link #shown} as the last step, so a route needs no code to keep records
 * from viewers, and one cached answer serves all roles.
 */
public enum Audience {
  /** A viewer, or somebody unknown. Private parts and the passwords of URLs are hidden. */
  VIEWER,

  /**
   * A viewer whose request was forwarded. The marks stay around what is hidden, or else the
   * forwarding coordinator would take the texts for those of an older release.
   */
  FORWARDED_VIEWER,

  /** An operator or an admin. Whoever may run code on the agents may also read its messages. */
  OPERATOR,

  /** A reader of records, or a coordinator that builds its own answers from this one. */
  VERBATIM;

  /**
   * The query parameter with which a coordinator asks for the marks. Older ones cannot use them.
   */
  public static final String WITH_MARKS = "marks";

  private static final JsonFactory JSON = new JsonFactory();

  /**
   * Returns the audience of a request.
   *
   * @param wantsMarks whether the query has {@link #WITH_MARKS}
   */
  public static Audience of(Caller caller, boolean wantsMarks) {
    Principal principal = caller.principal();
    // Without authentication, a coordinator is anybody. It needs the marks for a bug report.
    if (wantsMarks && caller.via().isEmpty() && principal.kind() != Principal.Kind.PERSON) {
      return VERBATIM;
    }
    return principal.role().includes(Role.OPERATOR) ? OPERATOR : asViewer(caller);
  }

  /** Returns the audience of a caller who gets only a viewer's texts, whatever the role. */
  public static Audience asViewer(Caller caller) {
    return caller.via().isEmpty() ? VIEWER : FORWARDED_VIEWER;
  }

  /** Returns the reply as this audience may see it. */
  public Reply shown(Reply reply) {
    if (this == VERBATIM || (this == OPERATOR && !mayBeMarked(reply.content()))) {
      return reply;
    }
    String body = reply.body();
    String shown;
    if (this == OPERATOR) {
      shown = PrivateText.plain(body);
    } else if (!reply.contentType().contains("json")) {
      shown = PrivateText.plain(PrivateText.hidden(body));
    } else if (PrivateText.isMarked(body)
        || PrivateText.mayQuote(body)
        || UrlPasswords.mayHave(body)) {
      shown = eachString(body, this::forViewer);
    } else {
      return reply;
    }
    return new Reply(reply.status(), reply.contentType(), shown);
  }

  private String forViewer(String text) {
    String hidden = PrivateText.hidden(PrivateText.ofOlderRelease(text));
    return UrlPasswords.hide(this == VIEWER ? PrivateText.plain(hidden) : hidden);
  }

  /** In UTF-8, both marks begin with the byte 0xEF, which is rare in other text. */
  private static boolean mayBeMarked(ByteBuffer content) {
    while (content.hasRemaining()) {
      if (content.get() == (byte) 0xEF) {
        return true;
      }
    }
    return false;
  }

  private static String eachString(String json, UnaryOperator<String> change) {
    StringWriter changed = new StringWriter(json.length());
    try (JsonParser in = JSON.createParser(json);
        JsonGenerator out = JSON.createGenerator(changed)) {
      for (JsonToken token = in.nextToken(); token != null; token = in.nextToken()) {
        if (token == JsonToken.VALUE_STRING) {
          out.writeString(change.apply(in.getText()));
        } else if (token.isNumeric()) {
          out.writeNumber(in.getText());
        } else {
          out.copyCurrentEvent(in);
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException("a reply is not valid JSON", e);
    }
    return changed.toString();
  }
}
