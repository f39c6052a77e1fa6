package org.springframework.test.context;

import java.lang.annotation.*;

/** Stands in for Spring's annotation, which Redflag knows by its name. */
@Retention(RetentionPolicy.RUNTIME)
public @interface ContextConfiguration {}
