package io.cairn.coordinator.state.event;

import io.cairn.coordinator.state.value.Reserved;

/**
 * An event in the Raft log. {@code Dispatch} maps each kind of event to its rule, and the rule
 * allocates any new ids. The constructors check bounds and shorten long reasons. An event that does
 * not fit the current state is rejected by its rule. Events are immutable.
 *
 * <p>Each subject has an interface with its events. {@link OfJob} and {@link Asked} mark events of
 * any subject.
 *
 * <p>{@code docs/internals/words.md} defines terms such as incarnation, attempt, segment and
 * salvage.
 */
@Reserved("19, 21, 24 to 27, 29, 44, 49 to 70")
public sealed interface Event
    permits AgentEvent,
        CheckpointEvent,
        HealthEvent,
        JobEvent,
        MemberEvent,
        OldLogEvent,
        TimelineEvent,
        VersionEvent {}
