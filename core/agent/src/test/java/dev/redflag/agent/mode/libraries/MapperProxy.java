package dev.redflag.agent.mode.libraries;

/** Stands for a release of MyBatis that has renamed its field. */
final class MapperProxy {}
