/** The session's run until one is opened, so that the page can start without any protocol's code. No page shows it. */
import { assert } from '../../../core/base/assert.ts';
import { parseExactText } from '../../../core/scenario/text/exact-text.ts';
import { defineProtocol } from '../../../core/sim/define/define-protocol.ts';
import type { Session } from '../../../store/session/state.ts';

const protocol = defineProtocol({ id: 'empty', title: '', kinds: {}, messages: {} });
const parsed = parseExactText(protocol.id, () => protocol);
assert(parsed.ok, 'the empty run is valid');

export const EMPTY_RUN = { scenario: parsed.value, protocol };

export function hasRun({ simulation }: Session): boolean {
  return simulation.protocol.id !== protocol.id;
}
