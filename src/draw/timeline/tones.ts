/** Looks up how a protocol presents its roles and messages. */

import type { Json } from '../../core/model/scenario.ts';
import type { Operation } from '../../core/model/trace/trace-event.ts';
import type { MessageKind, Role, Tone } from '../../core/sim/protocol/presentation.ts';
import type { ProtocolDefinition } from '../../core/sim/protocol.ts';
import { leadingRole } from '../../story/leading-role.ts';

export interface Tones {
  /** Tone of a role; `neutral` where the protocol does not know it. */
  role(id: string | undefined): Tone;
  title(id: string | undefined): string;
  /** The role that one process should have at a time. */
  readonly leader: string | undefined;
  /** Under a band of announced epochs, other counters such as terms have no colours, which would be taken for its own. */
  isColoured(counter: string): boolean;
  /** The protocol's description of an operation's outcome, if any. */
  outcome(operation: Operation): string | undefined;
  message(type: string): Pick<MessageKind, 'tone' | 'direction'>;
  /** Traffic that goes on all the time: drawn faint, so that the rest stands out. */
  isRoutine(type: string, payload: Json): boolean;
}

const PLAIN = { tone: 'neutral', direction: 'request' } as const;

export function tonesOf(
  protocol: Pick<ProtocolDefinition, 'band' | 'roles' | 'messages' | 'outcomeOf' | 'isRoutine'>,
): Tones {
  const roles = new Map<string | undefined, Role>(protocol.roles.map((role) => [role.id, role]));
  const messages = new Map(protocol.messages.map((message) => [message.type, message]));
  return {
    role: (id) => roles.get(id)?.tone ?? 'neutral',
    isColoured: (counter) => !(protocol.band && 'step' in protocol.band) || counter === 'epoch',
    leader: leadingRole(protocol)?.id,
    title: (id) => roles.get(id)?.title ?? id ?? '',
    outcome: (operation) => protocol.outcomeOf?.(operation),
    message: (type) => messages.get(type) ?? PLAIN,
    isRoutine: (type, payload) => protocol.isRoutine?.(type, payload) ?? false,
  };
}
