/** A waterfall for each browser: a row for each resource, with its packets and the time that they were held back. */
import type { Pair, ProcessId, RunSoFar, Scene, TrueTime, World, XyChart, XyElement } from '../../toolkit.ts';
import { count, inMs, MAX_CHARTS, stateIn, tiles } from '../../toolkit.ts';
import { browser } from '../algorithm/browser.ts';
import { VERSIONS } from '../algorithm/messages.ts';
import { blockedRows, latestPage, piecesOf, type Row, type Waterfall } from '../story/waterfall.ts';

/** A packet that has waited for this long has a label, µs. */
const LONG_WAIT = 1_000_000;

export function waterfallChart(world: World, { scenario: { clients, processes }, trace }: RunSoFar): Scene {
  const pages = clients.slice(0, MAX_CHARTS).map((client) => latestPage(trace, client));
  const longest = Math.max(0, ...pages.map((page) => (page ? (page.until ?? world.at) - page.from : 0)));
  const plots = pages.map((page, index): XyChart => {
    const {
      version = 'http2',
      resources = 0,
      connections = 1,
      pipelines = false,
      server = '',
    } = stateIn(browser, world, clients[index]) ?? {};
    const streams = {
      http1: count(connections, pipelines ? 'pipeline' : 'TCP connection'),
      http2: '1 TCP connection',
      http3: 'QUIC streams',
    };
    const client = clients[index] ?? '';
    const from = page?.from ?? 0;
    // The point gives every waterfall the same scale.
    const marks: XyElement[] = [
      { point: [from + (pages.length === 1 ? 1.25 : 1) * longest, 0] },
      ...(page ? pageElements(page, world.at, index === 0, pages.length === 1) : []),
    ];
    return {
      x: { unit: 'time', from },
      y: { title: `${VERSIONS[version]}: ${streams[version]}`, to: resources + 1.7 },
      of: [client, server],
      lanes: Array.from({ length: resources + 1 }, (_, resource) =>
        index > 0 ? '' : resource === 0 ? 'page' : `resource ${resource}`,
      ),
      marks,
      note: page?.until ? loadTime(from, page.until, pages.length === 1) : `${server} → ${client}`,
    };
  });
  const roleOf = (id: ProcessId) => {
    const state = stateIn(browser, world, id);
    return state ? VERSIONS[state.version] : '';
  };
  return { cards: tiles([...clients, ...processes], roleOf), plots };
}

/** Where there is room, it names both ends, because the axis shows the time of the run. */
function loadTime(from: TrueTime, until: TrueTime, isAlone: boolean): string {
  const ends = isAlone ? `, from ${inMs(from, 0)} to ${inMs(until, 0)}` : '';
  return `Loaded in ${inMs(until - from, 0)}${ends}`;
}

/** `hasKey`: it names the elements that all waterfalls share. `isAlone`: there is room for labels among the rows. */
function pageElements(page: Waterfall, now: TrueTime, hasKey: boolean, isAlone: boolean): readonly XyElement[] {
  const { rows } = page;
  const blocked = blockedRows(page).length;
  const packets = rows.flatMap(({ resource, packets }) => packets.map((packet) => ({ ...packet, resource })));
  const held = packets.filter(({ waitsFor }) => waitsFor !== null);
  const isOneBar = isAlone && held.length === 1;
  const pointsOf = (some: typeof packets) => some.map(({ at, resource }): Pair => [at, resource]);
  const marks: XyElement[] = [
    ...rows.flatMap((row) => rowElements(row, now)),
    ...slowElements(page, now),
    ...held
      .filter(({ resource, used }, index) => held[index - 1]?.resource !== resource || held[index - 1]?.used !== used)
      .map(
        ({ at, used, resource }): XyElement => ({
          bar: [at, used ?? now],
          y: resource,
          color: 'fault',
          label:
            used === null && now - at > LONG_WAIT ? 'waits for the missing packet' : isOneBar ? 'blocked' : undefined,
        }),
      ),
    { dots: pointsOf(packets.filter(({ resource }) => resource > 0)), color: 'green' },
    {
      dots: pointsOf(packets.filter(({ resource }) => resource === 0)),
      color: 'green',
      label: hasKey ? 'packets arrive' : undefined,
      side: 'right',
    },
    { dots: pointsOf(held), color: 'fault' },
    ...misuseElements(page),
    {
      dots: rows.flatMap(({ resource, lost }) => lost.map((at): Pair => [at, resource])),
      crosses: true,
      color: 'fault',
      label: 'lost',
    },
  ];
  if (blocked === 0) return marks;
  const start = Math.min(...held.map(({ at }) => at));
  const end = Math.max(...held.map(({ used }) => used ?? now));
  return [
    ...marks,
    {
      dots: pointsOf(packets.filter(({ at, waitsFor }) => at === end && waitsFor === null)),
      color: isAlone ? 'now' : 'green',
      label: isAlone ? 'missing packet arrives' : undefined,
      side: 'right',
    },
    {
      point: [(start + end) / 2, Math.max(...(isAlone ? held : rows).map(({ resource }) => resource)) + 0.5],
      color: 'fault',
      strong: isAlone || blocked > 1,
      label: isOneBar ? undefined : `${blocked} blocked`,
      side: 'below',
    },
  ];
}

/** The time that the slow response takes at the server, and the responses that wait there behind it. */
function slowElements({ slow }: Waterfall, now: TrueTime): readonly XyElement[] {
  if (slow === undefined) return [];
  const bar: Pair = [slow.from, slow.until ?? now];
  return [
    { bar, y: slow.resource, color: 'blue', label: 'slow' },
    ...slow.behind.map((y): XyElement => ({ bar, y, color: 'fault', label: 'blocked' })),
  ];
}

/** The wait for a connection, and a line from the request to the last packet. */
function rowElements({ resource: y, discovered, requested, complete }: Row, now: TrueTime): readonly XyElement[] {
  const queued: XyElement = { bar: [discovered, requested ?? now], y, dashed: true, label: 'queued' };
  const curve = requested === null ? [] : [requested, complete ?? now].map((at): Pair => [at, y]);
  const line: XyElement = { curve, color: complete === null ? 'grey' : 'green' };
  return (requested ?? now) > discovered ? [queued, line] : [line];
}

/** Packets that were used twice or out of order, and resources that lack a piece because of it. */
function misuseElements({ rows, until }: Waterfall): readonly XyElement[] {
  const wrong = rows
    .flatMap(({ resource, packets }) =>
      packets.map((packet) => ({
        ...packet,
        resource,
        isCopy: packets.some(({ index, event }) => index === packet.index && event < packet.event),
      })),
    )
    .filter(({ isWrong, isCopy }) => isWrong || isCopy)
    .sort((a, b) => a.at - b.at);
  const copies = wrong.filter(({ isCopy }) => isCopy);
  const shown = copies.length > 0 ? copies : wrong;
  const label = copies.length > 0 ? 'counted twice' : `piece ${(shown.at(-1)?.index ?? 0) + 1} used out of order`;
  const short = until === null ? [] : rows.filter((row) => piecesOf(row) < row.packets.length);
  const dots = shown.map(({ at, resource }): Pair => [at, resource]);
  return [
    {
      dots: copies.length > 0 ? dots.reverse() : dots,
      color: 'fault',
      strong: true,
      label,
      side: copies.length > 0 ? 'left' : 'right',
    },
    ...short.map(
      (row): XyElement => ({
        point: [until ?? 0, row.resource],
        color: 'fault',
        label: `${piecesOf(row)} of ${row.packets.length} pieces`,
        side: 'right',
      }),
    ),
  ];
}
