/** Scenarios as links: writes the part of an address after `#`. `read-link.ts` reads it. */

import { isLongerThan } from '../../base/utf8.ts';
import type { Scenario } from '../../model/scenario.ts';
import type { ProtocolDefinition } from '../../sim/protocol.ts';
import { VERSION } from '../json/json-schema.ts';
import { MAX_LINK_BYTES } from '../limits.ts';
import { printSettings } from '../text/print.ts';
import { END, encodeScenario } from './link-parts.ts';
import { type LinkView, viewPairs } from './link-view.ts';

/** `#v1/…`; may be longer than links can be, see `fitsInLink`. */
export function encodeLink(scenario: Scenario, protocol: ProtocolDefinition, view: LinkView = {}): string {
  return joined(encodeScenario(printSettings(scenario, protocol), scenario.code?.text, false), viewPairs(view));
}

/** The same for a link that is sent to somebody: its seal shows whether it arrived whole. */
export function encodeSealedLink(scenario: Scenario, protocol: ProtocolDefinition, view: LinkView = {}): string {
  return joined(encodeScenario(printSettings(scenario, protocol), scenario.code?.text, true), [
    ...viewPairs(view),
    END,
  ]);
}

function joined(scenario: string, pairs: readonly string[]): string {
  return `#v${VERSION}/${scenario}${pairs.length === 0 ? '' : `~${pairs.join('&')}`}`;
}

export function fitsInLink(link: string): boolean {
  return !isLongerThan(link, MAX_LINK_BYTES);
}
