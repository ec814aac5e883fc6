package io.cairn.examples.nexmark;

/** A person who registers in order to sell or bid. The time is in milliseconds since 1970. */
public record Person(
    long id, String name, String email, String creditCard, String city, String state, long at) {}
