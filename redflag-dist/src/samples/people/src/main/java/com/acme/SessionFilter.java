package com.acme;

import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Persistence;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;

/** Gives each request a session and a transaction. */
public class SessionFilter implements ContainerRequestFilter, ContainerResponseFilter {
  static final EntityManagerFactory FACTORY = Persistence.createEntityManagerFactory("people");
  static final ThreadLocal<Scope> SCOPE = ThreadLocal.withInitial(Scope::new);

  static class Scope {
    EntityManager session;
  }

  @Override
  public void filter(ContainerRequestContext request) {
    SCOPE.get().session = FACTORY.createEntityManager();
    SCOPE.get().session.getTransaction().begin();
  }

  @Override
  public void filter(ContainerRequestContext request, ContainerResponseContext response) {
    try (EntityManager session = SCOPE.get().session) {
      session.getTransaction().commit();
    } finally {
      SCOPE.remove();
    }
  }
}
