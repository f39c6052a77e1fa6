/** A MariaDB server for tests. */
@NullMarked
package dev.redflag.testkit.mariadb;

import org.jspecify.annotations.NullMarked;
