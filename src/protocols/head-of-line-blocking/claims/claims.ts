/** What a page may rely on, whatever carries it: the bytes of a resource in order, each once, and all of them in the end. */
import type {
  Claim,
  EventId,
  Finding,
  FoundStep,
  LiveWorld,
  ProcessId,
  Situation,
  Step,
  TrueTime,
} from '../../toolkit.ts';
import { broken, own, PersistentMap, stateOf, undecided, upheld, whileTimely } from '../../toolkit.ts';
import { browser, PAGE_TIMEOUT } from '../algorithm/browser.ts';
import { type Data, messageOf, stepOf, type steps } from '../algorithm/messages.ts';
import { BYTES } from '../algorithm/receive-buffer.ts';

interface Piece {
  readonly index: number;
  readonly event: EventId;
}

/** `C1 page 2, resource 5`. */
function resourceOf({ process, detail }: FoundStep<{ readonly load: number; readonly resource: number }>): string {
  return `${process} page ${detail.load}, resource ${detail.resource}`;
}

/** Memory: by resource, the piece that was delivered last. */
export const inOrder: Claim<PersistentMap<Piece>, Step<typeof steps, 'deliver'>> = {
  id: 'in-order',
  claim: 'The pieces of a resource are delivered in order.',
  source: BYTES,
  on: ['deliver'],
  start: PersistentMap.empty(),
  observe(last, _world, step) {
    const name = resourceOf(step);
    const index = step.detail.index;
    const before = last.get(name);
    if (index === (before?.index ?? -1) + 1) return [last.set(name, { index, event: step.id }), undefined];
    const events = before === undefined ? [step.id] : [before.event, step.id];
    const after = before === undefined ? 'first' : `after piece ${before.index + 1}`;
    return [last, broken(events, `${name}: piece ${index + 1} is delivered ${after}.`)];
  },
};

/** Memory: by resource, the pieces delivered so far. */
export const whole: Claim<PersistentMap<readonly number[]>, Step<typeof steps, 'deliver' | 'complete'>> = {
  id: 'whole',
  claim: 'A complete resource has each of its pieces exactly once.',
  source: BYTES,
  on: ['deliver', 'complete'],
  start: PersistentMap.empty(),
  observe(pieces, _world, step) {
    const name = resourceOf(step);
    const delivered = pieces.get(name) ?? [];
    if (step.name === 'deliver') return [pieces.set(name, [...delivered, step.detail.index]), undefined];
    const missing = Array.from({ length: step.detail.of }, (_, index) => index).find(
      (index) => !delivered.includes(index),
    );
    if (missing === undefined && delivered.length === step.detail.of) return [pieces, undefined];
    const wrong = missing === undefined ? 'has a piece twice' : `lacks piece ${missing + 1}`;
    return [pieces, broken([step.id], `${name} is called complete but ${wrong}.`)];
  },
};

interface Loads {
  /** By browser: the page that it loads, since when. */
  readonly open: Readonly<Record<ProcessId, { readonly at: TrueTime; readonly event: EventId }>>;
  /** When a process or a link last failed or came back. */
  readonly disturbed: TrueTime;
  /** A page was given up after a failure. */
  readonly isExcused?: true;
  /** Given up although nothing had failed. */
  readonly abandoned: { readonly client: ProcessId; readonly events: readonly EventId[] } | null;
}

/** A page may take so many timeouts, and the packets of the largest page there can be, which share the bandwidth. */
const TIMEOUTS = 12;
const RESOURCES = 25;
const PACKETS = RESOURCES * 24;

const pageLoadsInTime: Claim<Loads> = {
  id: 'page-loads',
  claim: 'While browser and server are up and connected, every page is eventually loaded.',
  source: 'RFC 9293 §3.8.1; RFC 9002 §6',
  on: ['invoke', 'respond', 'give-up', 'crash', 'restart', 'pause', 'resume', 'lost'],
  start: { open: {}, disturbed: -1, abandoned: null },
  observe(memory, world, event) {
    const { process = '' } = event;
    const page = own(memory.open, process);
    const { [process]: _, ...others } = memory.open;
    switch (event.kind) {
      case 'invoke':
        return [{ ...memory, open: { ...others, [process]: { at: event.at, event: event.id } } }, undefined];
      case 'respond':
        return [{ ...memory, open: others }, undefined];
      case 'step': {
        const areUp = world.processes.every((server) => world.statusOf(server) === 'up');
        const isBlameless = areUp && page !== undefined && memory.disturbed < page.at;
        return [
          isBlameless
            ? { ...memory, abandoned: { client: process, events: [page.event, event.id] } }
            : { ...memory, isExcused: true },
          undefined,
        ];
      }
      case 'crash':
        return [{ ...memory, open: others, disturbed: event.at }, undefined];
      case 'lost':
        // What the network loses is no excuse: that is what retransmission is for. A link that is cut is one.
        return [event.reason === 'cut' ? { ...memory, disturbed: event.at } : memory, undefined];
      default:
        return [{ ...memory, disturbed: event.at }, undefined];
    }
  },
  conclude: judgeLoads,
};

function judgeLoads({ open, disturbed, abandoned, isExcused }: Loads, world: LiveWorld): Finding | undefined {
  const slow = Number(world.option('slowResponse'));
  if (abandoned !== null) {
    // The resources of all other browsers may have their turn first, and a round trip takes up to one timeout.
    const turn = Number(world.option('pace')) * (1 + RESOURCES * (world.clients.length - 1));
    if (slow + turn >= (PAGE_TIMEOUT - 1) * Number(world.option('timeout')))
      return undecided('Nothing is promised: the server sends too slowly for the timeout.');
    const message = `${abandoned.client} gives up its page although everything is up and connected.`;
    return broken(abandoned.events, message);
  }
  const all = Object.entries(open);
  if (all.length === 0)
    return isExcused
      ? undecided('Nothing is promised: a page was given up after a failure.')
      : upheld('Every page has loaded.');
  const longest =
    slow + TIMEOUTS * Number(world.option('timeout')) + Number(world.option('pace')) * PACKETS * world.clients.length;
  const late = all.find(([, page]) => world.now - Math.max(page.at, disturbed) > longest);
  if (late === undefined) return undefined;
  const [client, { event }] = late;
  const isUp = [...world.processes, client].every((process) => world.statusOf(process) === 'up');
  return isUp && world.processes.every((process) => world.connected(process, client))
    ? broken([event], `${client} still waits for its page.`)
    : undefined;
}

export const pageLoads = whileTimely(pageLoadsInTime, (world) => Number(world.option('timeout')));

/** Memory: by browser and place in a stream, the resource whose packet it is. */
export const blocked: Situation<PersistentMap<number>> = {
  id: 'blocked',
  title: 'Head-of-line blocking: a packet waits for a packet of another resource',
  on: ['send', 'hold'],
  start: PersistentMap.empty(),
  observe(owners, _world, event) {
    const nameOf = (client: ProcessId, load: number, { stream, seq }: Pick<Data, 'stream' | 'seq'>) =>
      `${client} ${load} ${stream} ${seq}`;
    if (event.kind === 'send') {
      const message = messageOf(event);
      if (message?.type !== 'Data') return [owners, undefined];
      const { payload } = message;
      return [owners.set(nameOf(event.to, payload.load, payload), payload.resource), undefined];
    }
    const step = stepOf(event);
    if (step?.name !== 'hold') return [owners, undefined];
    const { load, missing, resource } = step.detail;
    const owner = owners.get(nameOf(step.process, load, missing));
    return [owners, owner === undefined || owner === resource ? undefined : [event.id]];
  },
};

export const independentStreams: Claim<typeof blocked.start> = {
  id: 'independent-streams',
  claim: 'With HTTP/3, a missing packet holds up no other resource.',
  source: 'RFC 9114 §2',
  on: blocked.on,
  start: blocked.start,
  observe(before, world, event) {
    const [owners, match] = blocked.observe(before, world, event);
    const step = match && stepOf(event);
    if (step?.name !== 'hold' || stateOf(browser, world.snapshotOf(step.process))?.version !== 'http3')
      return [owners, undefined];
    const message = `${step.process} uses HTTP/3, but resource ${step.detail.resource} waits for a packet of another resource.`;
    return [owners, broken([event.id], message)];
  },
};
