/** The three messages of a probe, the updates that travel on them, and the steps that nodes record. */
import { type EventsOf, listOf, message, type ProcessId, vocabularyOf } from '../../toolkit.ts';

/** The paper's name for `dead` is Confirm. */
export type Status = 'alive' | 'suspect' | 'dead';
export type Update = { readonly member: ProcessId; readonly status: Status; readonly incarnation: number };
/** `sequence` counts the periods of `prober`. A helper passes all three fields on, so it needs no state. */
export type Probe = { readonly prober: ProcessId; readonly target: ProcessId; readonly sequence: number };
type Payload = Probe & { readonly updates: readonly Update[] };
/** `from` is the node whose message brought the update, or null after a timeout of one's own. */
export type Change = { readonly member: ProcessId; readonly incarnation: number; readonly from: ProcessId | null };
/** `known` is the incarnation in which the node was removed. */
export type Comeback = Change & { readonly known: number };

function withUpdates(word: string, [first, ...more]: readonly Update[]): string {
  if (first === undefined) return word;
  return more.length === 0 ? `${word} + ${first.member} ${first.status}` : `${word} + ${more.length + 1} updates`;
}

export const messages = {
  Ping: message<Payload>({ tone: 'following', caption: ({ updates }) => withUpdates('ping', updates) }),
  PingReq: message<Payload>({ title: 'Ping-req', tone: 'seeking', caption: ({ target }) => `try ${target}` }),
  Ack: message<Payload>({ reply: true, tone: 'leading', caption: ({ updates }) => withUpdates('ack', updates) }),
};

export const steps = {
  probe: (who: ProcessId, { member }: { readonly member: ProcessId }) => `${who} probes ${member}`,
  'no-ack': (
    who: ProcessId,
    { member, helpers }: { readonly member: ProcessId; readonly helpers: readonly ProcessId[] },
  ) => `${who} has no ack from ${member}, and asks ${helpers.length === 0 ? 'nobody' : listOf(helpers)} to ping it`,
  'indirect-ack': (who: ProcessId, { member, helper }: { readonly member: ProcessId; readonly helper: ProcessId }) =>
    `${who} gets the ack of ${member} through ${helper}`,
  suspect: (who: ProcessId, { member, incarnation }: Change) =>
    `${who} suspects ${member} in incarnation ${incarnation}`,
  refute: (who: ProcessId, { incarnation }: { readonly incarnation: number; readonly from: ProcessId | null }) =>
    `${who} refutes the suspicion with incarnation ${incarnation}`,
  alive: (who: ProcessId, { member, incarnation }: Change) =>
    `${who} learns that ${member} is alive in incarnation ${incarnation}`,
  remove: (who: ProcessId, { member }: Change) => `${who} removes ${member} from its list`,
  leave: (who: ProcessId, { from }: { readonly from: ProcessId | null }) =>
    `${who} hears from ${from} that it was removed, and leaves`,
  announce: (who: ProcessId, { incarnation }: Pick<Change, 'incarnation'>) =>
    `${who} announces that it is back, in incarnation ${incarnation}`,
  rejoin: (who: ProcessId, { incarnation }: Comeback) => `${who} refutes its removal with incarnation ${incarnation}`,
  readmit: (who: ProcessId, { member, incarnation }: Comeback) =>
    `${who} takes ${member} back in incarnation ${incarnation}`,
  'stale-alive': (who: ProcessId, { member, incarnation }: Comeback) =>
    `${who} ignores that the removed ${member} is alive in incarnation ${incarnation}`,
};

export type SwimEvent = EventsOf<typeof messages>;
export type Of<Type extends SwimEvent['type']> = Extract<SwimEvent, { type: Type }>;
export const { send, step, stepOf, stepsIn, lastStep, lastSent, messageOf, payloadAt } = vocabularyOf(messages, steps);
