package com.acme;

import jakarta.persistence.EntityManager;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.container.AsyncResponse;
import jakarta.ws.rs.container.Suspended;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;

@Path("people")
public class People {
  @Context UriInfo address;

  @POST
  @Path("checked")
  public Response racySignUp() {
    String name = address.getQueryParameters().getFirst("name");
    EntityManager session = SessionFilter.SCOPE.get().session;
    if (!session
        .createQuery("from Person where name = ?1")
        .setParameter(1, name)
        .getResultList()
        .isEmpty()) {
      return Response.status(409).build();
    }
    Person person = new Person();
    person.name = name;
    session.persist(person);
    return Response.noContent().build();
  }

  /** A rehearsed call would answer the real request. */
  @POST
  @Path("later")
  public void signUpLater(@Suspended AsyncResponse response) {
    SessionFilter.SCOPE.get().session.persist(new Person());
    response.resume(Response.noContent().build());
  }
}
