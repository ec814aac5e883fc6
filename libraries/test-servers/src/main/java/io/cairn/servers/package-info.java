/**
 * Servers for tests to run against. Third-party servers such as Kafka, PostgreSQL and HDFS run in
 * their own processes. There is also a small in-memory S3 server for fault injection. This package
 * knows nothing about Cairn's coordinators or agents. Begin reading at {@link
 * io.cairn.servers.S3Server}.
 */
@NullMarked
package io.cairn.servers;

import org.jspecify.annotations.NullMarked;
