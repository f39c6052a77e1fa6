package dev.redflag.benchmarks;

import org.jspecify.annotations.NullMarked;

/** A program that can also serve requests for any length of time, in constant memory. */
@NullMarked
public interface Service extends Kernel {
  /** A connection that one thread uses. It stays open until the JVM exits. */
  interface Session {
    /** Sends one request and waits for the answer. Requests are numbered from 0. */
    void request(int number) throws Exception;
  }

  /** Connects a client, after {@link #setUp}. Clients are numbered from 0. */
  Session connect(int client) throws Exception;
}
