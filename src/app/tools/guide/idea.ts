/** The summary at the top of the guide. */
import { CUSTOM } from '../../../core/scenario/text/code.ts';
import type { Simulation } from '../../../core/sim/engine/simulation.ts';

/** In characters. A longer comment is documentation, not a summary. */
const MAX_LENGTH = 400;

/** The protocol's summary. An algorithm of one's own is summed up by the `//` comment at the top of its code. */
export function ideaOf({ scenario, protocol }: Pick<Simulation, 'scenario' | 'protocol'>): string {
  const code = scenario.protocol === CUSTOM ? (scenario.code?.text ?? '') : '';
  const [comment = ''] = /^(?:\/\/.*\n)+/.exec(code.slice(0, 2 * MAX_LENGTH).trimStart()) ?? [];
  const idea = comment.replace(/^\/+/gm, '').replace(/\s+/g, ' ').trim();
  return idea === '' || idea.length > MAX_LENGTH ? protocol.summary : idea;
}
