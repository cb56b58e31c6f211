/**
 * With `labels types`, a message's label begins with its type, as in papers. The narrator's sentences do not change.
 */

import { memoize } from '../core/base/memoize.ts';
import type { Scenario } from '../core/model/scenario.ts';
import { inWords } from '../core/sim/define/messages.ts';
import type { ProtocolDefinition } from '../core/sim/protocol.ts';

type Choice = Pick<Scenario, 'labels'> | undefined;
type Labels = Partial<Pick<ProtocolDefinition, 'caption' | 'messages'>>;

/** The protocol, with the captions and titles of messages that the scenario asks for. */
export function withLabels<Protocol extends Labels>(protocol: Protocol, scenario: Choice): Protocol {
  // `byType` copies the protocol, and keeps the types of the two fields.
  return scenario?.labels ? (byType(protocol) as Protocol) : protocol;
}

const byType = memoize(
  (protocol: Labels): Labels => ({
    ...protocol,
    caption: (type, payload) => typeLabel(type, protocol.caption?.(type, payload) ?? ''),
    messages: protocol.messages?.map((kind) => ({ ...kind, title: kind.type })) ?? [],
  }),
);

/** The label of a message whose normal caption is `caption`. */
export function messageLabel(scenario: Choice, type: string, caption: string): string {
  return scenario?.labels ? typeLabel(type, caption) : caption;
}

/**
 * Prefixes the caption with the type, as in `Decision: commit`. If the caption already starts with words of the type,
 * the type replaces them, as in `RequestVote` or `Prepare 1.P2`.
 */
function typeLabel(type: string, caption: string): string {
  const word = [type, ...inWords(type).split(' ')].join('|').replace(/[^\w|]/g, '.');
  const repeated = new RegExp(`^(?:(?:${word})(?:[- ]?(?:${word})){0,3}\\??(?![^ :,])|$)`, 'i').exec(caption);
  return repeated ? type + caption.slice(repeated[0].length) : `${type}: ${caption}`;
}
