package io.cairn.cli.cluster;

import io.cairn.admin.answer.TimelineInfo;
import io.cairn.cli.terminal.Words;
import io.cairn.process.text.VisibleText;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Prints events under the headings of their days. An instance remembers the last day. */
final class EventLines {
  private static final DateTimeFormatter DAY =
      DateTimeFormatter.ofPattern("EEEE, uuuu-MM-dd (zzz)", Locale.ENGLISH);
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT);

  private final ZoneId zone;
  private String day = "";

  EventLines(ZoneId zone) {
    this.zone = zone;
  }

  List<String> of(TimelineInfo answer) {
    List<String> lines = new ArrayList<>();
    if (answer.omitted() > 0) {
      lines.add(
          "(left out: "
              + Words.count(answer.omitted(), "older event")
              + "; see --since, --until and --limit)");
    }
    for (TimelineInfo.Entry event : answer.events()) {
      ZonedDateTime time = Instant.ofEpochMilli(event.lastAt()).atZone(zone);
      if (!DAY.format(time).equals(day)) {
        day = DAY.format(time);
        lines.add(day);
      }
      lines.add(
          "%s  %-10s %s"
              .formatted(TIME.format(time), event.kind(), VisibleText.of(sentence(event))));
    }
    return lines;
  }

  private String sentence(TimelineInfo.Entry event) {
    String subject = event.job().isEmpty() ? event.member() : event.job();
    List<String> notes = new ArrayList<>();
    if (!event.job().isEmpty() && !event.text().contains(event.member())) {
      notes.add("on " + event.member());
    }
    if (!event.who().isEmpty()) {
      notes.add("by " + event.who());
    }
    if (event.count() > 1) {
      notes.add(event.count() + " times since " + PastTime.shown(event.at(), zone));
    }
    return (subject.isEmpty() ? "" : subject + ": ")
        + event.text().replace('\n', ' ')
        + (notes.isEmpty() ? "" : " (" + String.join(", ", notes) + ")");
  }
}
