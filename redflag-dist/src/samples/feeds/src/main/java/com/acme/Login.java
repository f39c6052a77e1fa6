package com.acme;

import jakarta.inject.Inject;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.ext.Provider;

@Provider
public class Login implements ContainerRequestFilter {
  @Inject Reader reader;

  @Override
  public void filter(ContainerRequestContext request) {
    reader.setName(request.getHeaderString("Reader"));
  }
}
