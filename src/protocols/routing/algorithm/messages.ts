/** Updates build the tables, and packets follow them. */
import { count, type EventsOf, message, type ProcessId, vocabularyOf } from '../../toolkit.ts';

export type Update = {
  /** null: the sender offers no route. */
  readonly hops: number | null;
  /** From the sender to the destination. Empty unless routers announce paths. */
  readonly path: readonly ProcessId[];
  /** The sender's route has changed since its last update. Only figures read this. */
  readonly isNew: boolean;
};

export type Packet = {
  readonly packet: number;
  readonly ttl: number;
  /** The routers that have forwarded it, each once. No router decides by this. */
  readonly visited: readonly ProcessId[];
};

export const messages = {
  Update: message<Update>({
    tone: 'following',
    caption: ({ hops, path }) => (path.length > 0 ? `path ${pathText(path)}` : hopsText(hops)),
    routine: ({ isNew }) => !isNew,
  }),
  Packet: message<Packet>({ tone: 'seeking', caption: ({ packet }) => `packet ${packet}` }),
};

export type RouterEvent =
  | EventsOf<typeof messages>
  | { readonly type: 'update' }
  | { readonly type: 'packet' }
  | { readonly type: 'timeout'; readonly peer: ProcessId };

export type RouteChange = {
  readonly next: ProcessId | null;
  readonly hops: number | null;
  readonly oldNext: ProcessId | null;
  readonly oldHops: number | null;
  /** The neighbor whose update or silence has caused the change. */
  readonly neighbor: ProcessId;
  readonly reason: 'offer' | 'silence' | 'withdrawn' | 'infinity' | 'own-path';
};
export type Rejection = { readonly neighbor: ProcessId; readonly path: readonly ProcessId[] };
export type Discard = { readonly packet: number; readonly reason: 'no-route' | 'ttl' };
export type Delivery = Omit<Packet, 'ttl'>;
export type Numbered = Pick<Packet, 'packet'>;

export const steps = {
  route: (who: ProcessId, { next, hops }: RouteChange) =>
    next === null ? `${who} has no route` : `${who} counts ${hopsText(hops)} via ${next}`,
  forget: (who: ProcessId, { neighbor }: Pick<Rejection, 'neighbor'>) => `${who} forgets the route of ${neighbor}`,
  reject: (who: ProcessId, { neighbor }: Rejection) => `${who} rejects the path of ${neighbor}`,
  originate: (who: ProcessId, { packet }: Numbered) => `${who} creates packet ${packet}`,
  loop: (who: ProcessId, { packet }: Numbered) => `${who} gets packet ${packet} back`,
  discard: (who: ProcessId, { packet }: Discard) => `${who} drops packet ${packet}`,
  arrive: (who: ProcessId, { packet }: Delivery) => `${who} receives packet ${packet}`,
};

export const { send, step, stepsIn, lastStep, lastReceived, detailOf, payloadAt } = vocabularyOf(messages, steps);

export function hopsText(hops: number | null): string {
  return hops === null ? 'no route' : count(hops, 'hop');
}

/** By the routers' numbers, as BGP writes a path: `3-2-1`. */
export function pathText(path: readonly ProcessId[]): string {
  return path.map((id) => id.replace(/^S(?=\d)/, '')).join('-');
}
