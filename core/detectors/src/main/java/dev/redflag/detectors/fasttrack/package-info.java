/** FastTrack, the default detector. Start with {@code FastTrackRules}. */
package dev.redflag.detectors.fasttrack;
