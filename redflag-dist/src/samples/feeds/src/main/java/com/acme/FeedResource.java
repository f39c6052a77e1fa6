package com.acme;

import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;

@Path("/feeds")
public class FeedResource {
  @Inject Reader reader;
  @Inject Subscriptions subscriptions;

  @POST
  @Path("racy")
  @Transactional
  public Response racySubscribe() {
    return Response.status(subscriptions.racyAdd(reader.name().strip()) ? 200 : 409).build();
  }

  /** Its lock includes the commit. */
  @POST
  @Path("locked")
  public synchronized Response subscribeUnderLock() {
    return Response.status(subscriptions.racyAdd(reader.name().strip()) ? 200 : 409).build();
  }
}
