package com.acme;

import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.ExceptionMapper;
import jakarta.ws.rs.ext.Provider;

/** Three handlers that write, and one that only reads. */
@Path("/archive")
public class ArchiveResource {
  @POST
  @Path("first")
  @Transactional
  public void addFirst() {
    add("first");
  }

  @POST
  @Path("second")
  @Transactional
  public void addSecond() {
    add("second");
  }

  @POST
  @Path("third")
  @Transactional
  public void addThird() {
    add("third");
  }

  private static void add(String reader) {
    Subscription subscription = new Subscription();
    subscription.reader = reader;
    subscription.persist();
  }

  @GET
  public long findMissing() {
    long count = Subscription.count("reader", "missing");
    if (count == 0) {
      throw new UnsupportedOperationException();
    }
    return count;
  }

  /** Commits its own transaction in the thread of the handler. */
  @Provider
  public static class Audit implements ExceptionMapper<UnsupportedOperationException> {
    @Inject Subscriptions subscriptions;

    @Override
    public Response toResponse(UnsupportedOperationException failure) {
      subscriptions.racyAdd("audit");
      return Response.status(404).build();
    }
  }
}
