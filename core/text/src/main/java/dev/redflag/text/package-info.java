/**
 * What all of Redflag's text formats share: encodings, line endings, white space, quotes, size
 * limits, name patterns and spelling suggestions, and the directories from which files may be
 * trusted. The grammars belong to the modules that use them.
 */
@NullMarked
package dev.redflag.text;

import org.jspecify.annotations.NullMarked;
