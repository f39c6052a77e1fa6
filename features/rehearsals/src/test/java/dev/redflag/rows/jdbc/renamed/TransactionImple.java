package dev.redflag.rows.jdbc.renamed;

/** Stands for a release of Narayana that has renamed the field with the resources. */
public final class TransactionImple {}
