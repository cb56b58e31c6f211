/** Each browser with the resources of its page, loaded, loading or blocked, and the server that sends them. */
import type { Card, Cell, ProcessState, RunSoFar, Scene, World } from '../../toolkit.ts';
import { cardsOf, count, listOf, stateIn, stateOf, statesIn } from '../../toolkit.ts';
import { type Browser, browser } from '../algorithm/browser.ts';
import { VERSIONS, type Version } from '../algorithm/messages.ts';
import { heldIn } from '../algorithm/receive-buffer.ts';
import { type Server, server, streamOf } from '../algorithm/server.ts';

export function scene(world: World, { scenario: { processes, clients } }: RunSoFar): Scene {
  return {
    // Long links show more packets, but three browsers have no room under each other.
    layout: clients.length > 2 ? { rows: [processes, clients] } : { columns: [processes, clients] },
    cards: cardsOf(world, (process) => {
      const state = stateOf(browser, process.snapshot);
      if (state !== undefined) return browserCard(state, process, stateIn(server, world, state.server));
      const [only, second] = statesIn(browser, world).filter((one) => one.server === process.id);
      return { ...serverCard(stateOf(server, process.snapshot)), role: only && !second ? linesOf(only) : '' };
    }),
  };
}

function cellsOf(resources: readonly number[], look: Cell): readonly Cell[] {
  return [...new Set(resources)].sort((a, b) => a - b).map((one) => ({ text: one === 0 ? 'page' : one, ...look }));
}

function serverCard({ responses = [], pending = [], inFlight = [] }: Partial<Server> = {}): Card {
  const again = inFlight.filter(({ lost, tries }) => lost || tries > 1).map(({ data }) => data.resource);
  const unsent = responses.map(({ resource }) => resource);
  const row =
    again.length > 0
      ? { label: 'resends part of', cells: cellsOf(again, { color: 'red', style: 'dashed' }) }
      : { label: 'to send', cells: cellsOf(unsent, {}) };
  const pendingCells = (isReady: boolean, look: Cell) =>
    cellsOf(
      pending.filter((one) => one.isReady === isReady).map(({ resource }) => resource),
      look,
    );
  const cells = [...pendingCells(false, { color: 'blue', style: 'dashed' }), ...pendingCells(true, { color: 'red' })];
  const slow = pending.find(({ isReady }) => !isReady);
  return {
    tone: 'neutral',
    rows: cells.length > 0 ? [row, { label: 'pending', cells }] : [row],
    note: slow && `prepares resource ${slow.resource}`,
  };
}

/** The resources whose packet is missing at the head of a line, and the others that wait behind it. */
function blockedIn({ buffers }: Browser, id: string, sender: Server | undefined) {
  const lines = Object.entries(buffers).filter(([, line]) => heldIn(line).length > 0);
  const missing = lines.flatMap(([stream, { next }]) => {
    const packet = sender?.inFlight.find(
      ({ client, data }) => client === id && data.stream === Number(stream) && data.seq === next,
    );
    return packet?.data.resource ?? [];
  });
  const held = lines.flatMap(([, line]) => heldIn(line).map(({ resource }) => resource));
  return { missing: [...new Set(missing)], behind: [...new Set(held)].filter((one) => !missing.includes(one)) };
}

function browserCard(state: Browser, { id, snapshot, status }: ProcessState, sender: Server | undefined): Card {
  const { complete, waiting, resources, version, load } = state;
  const { missing, behind } = blockedIn(state, id, sender);
  const isLoading = snapshot.value === 'loading';
  const known = complete.includes(0)
    ? Array.from({ length: resources }, (_, index) => index + 1)
    : isLoading
      ? [0]
      : [];
  const stalled = (sender?.pending ?? [])
    .filter((one) => one.client === id && one.load === load && one.isReady)
    .map(({ resource }) => resource);
  const loading = known.filter(
    (one) => ![complete, waiting, missing, behind, stalled].some((list) => list.includes(one)),
  );
  const loaded = complete.filter((one) => one > 0);
  const queued = cellsOf(load > 0 ? waiting : [], { style: 'dashed' });
  const lacking = cellsOf(missing, { color: 'red', style: 'dashed' });
  const rows = [
    { label: 'loaded', cells: cellsOf(loaded, { color: 'green', style: 'solid' }) },
    { label: 'loading', cells: [...cellsOf(loading, { color: 'blue' }), ...queued] },
    { label: 'blocked', cells: [...lacking, ...cellsOf([...behind, ...stalled], { color: 'red', style: 'solid' })] },
  ];
  const card = (tone: Card['tone'], note?: string): Card => ({ role: VERSIONS[version], tone, rows, note });
  if (load === 0 || status === 'crashed' || (!isLoading && Object.keys(state.pieces).length === 0))
    return card('following');
  if (!isLoading)
    return complete.length > resources ? card('leading', 'the page is loaded') : card('fault', 'gave up the page');
  if (missing.length + behind.length > 0)
    return card(behind.length > 0 ? 'fault' : 'seeking', blockedNote(version, missing, behind));
  return card(
    'following',
    waiting.length > 0 ? `${count(waiting.length, 'resource')} must wait for a free connection` : undefined,
  );
}

/** How the resources travel decides which of them a missing packet blocks. */
function linesOf(state: Browser): string {
  const { version, connections, resources } = state;
  if (version !== 'http3') return count(version === 'http1' ? connections : 1, 'connection');
  const all = Array.from({ length: resources }, (_, index) => index + 1);
  return count(new Set(all.map((resource) => streamOf(state, { version, resource, connection: 1 }))).size, 'stream');
}

function blockedNote(version: Version, missing: readonly number[], behind: readonly number[]): string {
  const [first, second] = missing;
  if (first === undefined) return 'a missing packet blocks them';
  const whose =
    first === 0 ? 'the page' : second === undefined ? `resource ${first}` : `resources ${listOf(missing.map(String))}`;
  const lacks = `${whose} ${second === undefined ? 'lacks a packet' : 'lack packets'}`;
  const line = version === 'http3' ? 'stream' : 'connection';
  if (behind.length > 0) return `${lacks}: blocks ${behind.length} more on its ${line}`;
  if (version === 'http2') return lacks;
  return `${lacks}: only ${second === undefined ? `its own ${line} waits` : `their ${line}s wait`}`;
}
