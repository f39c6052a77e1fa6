/**
 * Logs what each test does for {@code redflag deep}, and keeps repeated tests within their plan.
 */
@NullMarked
package dev.redflag.deep.agent;

import org.jspecify.annotations.NullMarked;
