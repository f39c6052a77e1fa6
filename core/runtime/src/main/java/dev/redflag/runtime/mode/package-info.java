/**
 * Code that serves single modes: {@code sampling} serves DataCollider and RaceChaser, and {@code
 * escape} serves Caper.
 */
package dev.redflag.runtime.mode;
