package dev.redflag.production.caper;

import dev.redflag.pairs.file.SeenJournal;
import dev.redflag.production.runtime.escape.SiteWitness;
import org.jspecify.annotations.NullMarked;

/** Writes each site that meets a shared object to the run's journal. */
@NullMarked
record JournalWitness(SeenJournal journal) implements SiteWitness {
  @Override
  public void met(int site) {
    journal.met(site);
  }
}
