/** The premise of the algorithm, watched in the run: each channel delivers every message once and in order. */
import { type Claim, PersistentMap, type ProcessId, type TraceEvent, undecided } from '../../toolkit.ts';
import { messageOf } from '../algorithm/messages.ts';

interface Memory<Inner> {
  readonly inner: Inner;
  /** By channel, how many messages were sent and received. */
  readonly sent: PersistentMap<number>;
  readonly received: PersistentMap<number>;
  /** By message, its place on its channel. */
  readonly places: PersistentMap<number>;
  /** The first channel that broke the premise. */
  readonly faulty: string | null;
}

type Carrying = Extract<TraceEvent, { kind: 'send' | 'receive' }>;

/** The same for a send and its receive. Addresses would do, but `verify` has none. */
export function keyOf(event: Carrying): string {
  const message = messageOf(event);
  const number = message?.type === 'Marker' ? message.payload.snapshot : message?.payload.number;
  return `${channelOf(event)}: ${event.type} ${number}`;
}

function channelOf(event: Carrying): string {
  const [from, to]: readonly (ProcessId | undefined)[] =
    event.kind === 'send' ? [event.process, event.to] : [event.from, event.process];
  return `from ${from} to ${to}`;
}

/** After a channel has broken the premise, a violation is told but the verdict is undecided. The memory is then null. */
export function whileChannelsAreFifo<Inner>(claim: Claim<Inner>): Claim<Memory<Inner> | null> {
  const empty = PersistentMap.empty<number>();
  return {
    id: claim.id,
    claim: claim.claim,
    source: claim.source,
    on: [...new Set([...claim.on, 'send', 'receive'])],
    start: { inner: claim.start, sent: empty, received: empty, places: empty, faulty: null },
    observe(before, world, event) {
      if (before === null) return [null, undefined];
      const memory = event.kind === 'send' || event.kind === 'receive' ? watch(before, event) : before;
      const [inner, finding] = claim.observe(memory.inner, world, event);
      if (finding?.holds !== false || memory.faulty === null) return [{ ...memory, inner }, finding];
      const reason = `the channel ${memory.faulty} has lost, repeated or reordered a message`;
      return [null, undecided(`Nothing is promised: ${reason}. ${finding.message}`)];
    },
  };
}

function watch<Inner>(memory: Memory<Inner>, event: Carrying): Memory<Inner> {
  if (memory.faulty !== null) return memory;
  const { sent, received, places } = memory;
  const channel = channelOf(event);
  const place = ((event.kind === 'send' ? sent : received).get(channel) ?? 0) + 1;
  if (event.kind === 'send')
    return { ...memory, sent: sent.set(channel, place), places: places.set(keyOf(event), place) };
  return places.get(keyOf(event)) === place
    ? { ...memory, received: received.set(channel, place) }
    : { ...memory, faulty: channel };
}
