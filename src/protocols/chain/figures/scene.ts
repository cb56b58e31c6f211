/** The servers from head to tail, with what is committed and what is still dirty. Below them, who decides on the chain. */

import type {
  Card,
  ClientOperation,
  EventId,
  Pointer,
  ProcessId,
  ProcessState,
  Row,
  RunSoFar,
  Scenario,
  Scene,
  Trace,
  World,
} from '../../toolkit.ts';
import { cardsOf, clientCard, isCut, operationText, stateOf, statesIn } from '../../toolkit.ts';
import { chainOf, isController, positionOf, predecessorOf, shortChain } from '../algorithm/configuration.ts';
import { storesFirst } from '../algorithm/control.ts';
import { controlPlane, leads } from '../algorithm/control-plane.ts';
import { lastSent, pairText, payloadAt, stepsIn, updatesText } from '../algorithm/messages.ts';
import { cleanOf } from '../algorithm/objects.ts';
import { serverIn, serverOf } from '../algorithm/server.ts';
import { inProcess, isSynced, lastSeq, placeOf, type ServerState, successorIn } from '../algorithm/state.ts';
import { decidedChain, lacksLease, proposedChain, rivalOf, skippedBy } from '../story/onlooker.ts';

/** Objects and dirty versions that a card has room for. */
const SHOWN = 3;

export function scene(world: World, { scenario, trace }: RunSoFar): Scene {
  const chain = chainOf(decidedChain(world));
  return {
    layout: { rows: rowsOf(scenario), fixed: true },
    cards: cardsOf(world, (process) => {
      if (process.client) return clientCard(process, trace, requestRows);
      const server = serverOf(process.snapshot);
      return server === undefined ? controlCard(process, trace) : serverCard(server, process, world);
    }),
    pointers: rivalChains(world, trace) ?? world.processes.flatMap((process) => pointerOf(process, chain)),
  };
}

export function sceneCaption(send: EventId, { trace }: RunSoFar): string | undefined {
  const configuration = payloadAt('Configure', trace, send);
  if (configuration !== undefined) return `epoch ${configuration.epoch}: ${shortChain(chainOf(configuration))}`;
  const reply = payloadAt('Reply', trace, send);
  if (reply?.done) return doneCaption(send, reply.request, trace);
  if (payloadAt('AppendEntriesReply', trace, send)?.success) return 'stored';
  const missed = payloadAt('Attached', trace, send)?.updates;
  if (missed !== undefined) return updatesText(missed) || 'nothing';
  if (payloadAt('AppendEntries', trace, send)?.entries.some(({ command }) => command)) return 'proposal';
  return trace.word(send) === 'Attach' ? 'what did I miss?' : undefined;
}

/** Controllers stand where faults are easy to see: below their side of a partition, or beside a client they cannot reach. */
function rowsOf({ processes, clients, faults }: Scenario): readonly (readonly ProcessId[])[] {
  const servers = processes.filter((id) => !isController(id));
  const controllers = processes.filter(isController);
  const isClientCut = faults.some((one) => one.kind === 'cut' && clients.includes(one.from) && isController(one.to));
  if (isClientCut && controllers.length === 1) return [clients.toSpliced(1, 0, ...controllers), servers];
  const groups = faults.find((fault) => fault.kind === 'partition')?.groups;
  if (groups === undefined) return [clients, servers, controllers];
  const sideOf = (id: ProcessId) =>
    servers.findIndex((one) => groups.some((group) => group.includes(id) && group.includes(one)));
  return [clients, servers, controllers.toReversed().sort((a, b) => sideOf(a) - sideOf(b))];
}

/** Names the write, because its client may have begun another by now. */
function doneCaption(send: EventId, request: number, trace: Trace): string | undefined {
  const client = trace.lanes[trace.to(send)];
  const asked = lastSent(
    'Request',
    trace.prefix(send),
    ({ from, payload }) => from === client && payload.request === request,
  );
  return asked?.payload.op === 'write' ? `${pairText(asked.payload)} done` : undefined;
}

/** A read that is over says so: its value may be older than what the servers hold now. */
function requestRows(last: ClientOperation | undefined): readonly Row[] {
  if (last === undefined) return [{ label: 'request', value: 'none yet' }];
  if (last.op !== 'read') return [{ label: 'writes', value: operationText(last) }];
  return last.answer?.status === 'ok'
    ? [{ label: 'has read', value: `${last.key}=${last.answer.result ?? 'nothing'}` }]
    : [{ label: 'reads', value: `${last.key}=?` }];
}

/** To the successor that the server knows, or at the start is about to learn. A crashed one keeps it until it is taken out. */
function pointerOf({ id, status, snapshot }: ProcessState, chain: readonly ProcessId[]): readonly Pointer[] {
  const state = status === 'crashed' && !chain.includes(id) ? undefined : serverOf(snapshot);
  const to =
    state?.configuration.epoch === 0 && chain.includes(id) ? chain[chain.indexOf(id) + 1] : state && successorIn(state);
  if (to === undefined) return [];
  return [{ from: id, to, label: chain.includes(id) === chain.includes(to) ? undefined : 'old chain' }];
}

/** Both chains, at the instant when a lone controller uses an epoch again. */
function rivalChains(world: World, trace: Trace): readonly Pointer[] | undefined {
  const [state] = statesIn(controlPlane, world);
  if (!state || storesFirst(state) || state.member !== null) return undefined;
  const rival = rivalOf(state.configuration, trace);
  if (!rival || stepsIn('configure', trace, { process: rival.process, latest: 1 })[0]?.at !== world.at)
    return undefined;
  const along = (chain: readonly ProcessId[], label: string): readonly Pointer[] =>
    chain.flatMap((from, index) =>
      chain.slice(index + 1, index + 2).map((to): Pointer => ({ from, to, label, tone: 'fault' })),
    );
  const first = along(rival.detail.chain, `first epoch ${rival.detail.epoch}`);
  const second = along(chainOf(state.configuration), `second epoch ${rival.detail.epoch}`);
  return [...first, ...second.filter(({ from, to }) => !first.some((one) => one.from === from && one.to === to))];
}

function controlCard({ id, snapshot, status }: ProcessState, trace: Trace): Card {
  const state = stateOf(controlPlane, snapshot);
  if (state === undefined) return {};
  const { configuration, member } = state;
  const { epoch } = configuration;
  const card = {
    role: member === null ? 'watches for crashes' : undefined,
    // Followers play no part if their leader does not wait for them.
    idle: member === null || !(leads(state) || storesFirst(state)),
    rows: [{ label: `epoch ${epoch}`, value: epoch === 0 ? null : `chain ${shortChain(chainOf(configuration))}` }],
  };
  const rival = storesFirst(state) ? undefined : rivalOf(configuration, trace);
  if (rival?.process === id)
    return { ...card, role: '', tone: 'fault', note: `forgot ${shortChain(rival.detail.chain)} in a crash` };
  if (rival !== undefined) return { ...card, tone: 'fault', note: 'announced without a majority' };
  const proposed = status === 'up' && epoch > 0 && proposedChain(state);
  return proposed ? { ...card, note: `proposed: ${shortChain(proposed)}` } : card;
}

function serverCard(state: ServerState, process: ProcessState, world: World): Card {
  const { objects, acked } = state;
  const clean = objects.versions.entries().flatMap(([key]) => cleanOf(objects, key, acked) ?? []);
  const isOut = decidedChain(world).epoch > 0 && positionOf(decidedChain(world), process.id) === 'outside';
  const note =
    process.status === 'up' ? noteOf(state, process, isOut, world) : isOut ? 'taken out of the chain' : undefined;
  return {
    role: state.configuration.epoch === 0 ? positionOf(decidedChain(world), process.id) : undefined,
    tone: note !== undefined ? (isOut && placeOf(state) !== 'outside' ? 'fault' : 'seeking') : 'following',
    rows: [
      {
        label: 'committed',
        cells: clean.slice(0, SHOWN).map((one) => ({ text: pairText(one), color: 'green', style: 'solid' })),
      },
      {
        label: 'dirty',
        cells: inProcess(state)
          .slice(-SHOWN)
          .map((one) => ({ text: pairText(one), color: 'blue', style: 'dashed' })),
      },
    ],
    note,
  };
}

function noteOf(state: ServerState, { clock }: ProcessState, isOut: boolean, world: World): string | undefined {
  const place = placeOf(state);
  if (state.configuration.epoch === 0) return undefined;
  if (place === 'outside') return state.ready > 0 ? 'waits to rejoin' : 'needs the tail’s data to rejoin';
  const isRival = state.configuration.epoch === decidedChain(world).epoch;
  if (isOut) return isRival ? 'in a rival chain' : 'taken out, and does not know it';
  const before = serverIn(world, predecessorOf(state.configuration, state.self.id));
  if (!isSynced(state)) return before && lastSeq(before) > lastSeq(state) ? 'fetches what it missed' : undefined;
  const skipped = skippedBy(state, world);
  if (skipped.length > 0) return `never got ${updatesText(skipped)}`;
  const next = world.processes.find(({ id }) => id === successorIn(state));
  if (next !== undefined && (next.status !== 'up' || isCut(world, state.self.id, next.id)))
    return inProcess(state).length > 0 ? 'writes are stuck here' : 'cannot pass writes on';
  return state.leaseUntil > 0 && lacksLease(state, clock.monotonic) ? 'no lease: answers no reads' : undefined;
}
