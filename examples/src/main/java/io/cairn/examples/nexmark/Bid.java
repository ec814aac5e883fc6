package io.cairn.examples.nexmark;

/** A bid in an auction. The price is in cents, and the time is in milliseconds since 1970. */
public record Bid(
    long auction, long bidder, long price, String channel, String url, long at, String extra) {}
