/** A waterfall for each browser: a row for each resource, with its packets and the time that they were held back. */
import { count, inMs } from '../../core/base/words.ts';
import { type ProcessId, type RunSoFar, stateIn, type TrueTime, type World } from '../../core/sim/define.ts';
import { MOST_PLOTS } from '../../draw/scene/limits.ts';
import { type Pair, type Plot, type PlotMark, type Scene, tiles } from '../../draw/scene/plot/parts.ts';
import { browser } from './browser.ts';
import { VERSIONS } from './tell.ts';
import { blockedRows, latestPage, type Waterfall } from './waterfall.ts';

export function waterfallPlot(world: World, { scenario: { clients, processes }, trace }: RunSoFar): Scene {
  const pages = clients.slice(0, MOST_PLOTS).map((client) => latestPage(trace, client));
  const longest = Math.max(0, ...pages.map((page) => (page ? (page.until ?? world.at) - page.from : 0)));
  const plots = pages.map((page, index): Plot => {
    const { version = 'http2', resources = 0, connections = 1 } = stateIn(browser, world, clients[index]) ?? {};
    const streams = { http1: count(connections, 'TCP connection'), http2: '1 TCP connection', http3: 'QUIC streams' };
    const from = page?.from ?? 0;
    // The point gives every waterfall the same scale.
    const marks: PlotMark[] = [{ point: [from + longest, 0] }, ...(page ? pageMarks(page, world.at, index === 0) : [])];
    return {
      x: { unit: 'time', from },
      y: { title: `${VERSIONS[version]}: ${streams[version]}`, to: resources + 1.7 },
      lanes: Array.from({ length: resources + 1 }, (_, resource) =>
        index > 0 ? '' : resource === 0 ? 'page' : `resource ${resource}`,
      ),
      marks,
      note: page?.until ? `Loaded in ${inMs(page.until - from, 0)}` : 'Not loaded yet',
    };
  });
  const roleOf = (id: ProcessId) => {
    const state = stateIn(browser, world, id);
    return state ? VERSIONS[state.version] : '';
  };
  return { cards: tiles([...clients, ...processes], roleOf), plots };
}

/** `hasKey`: it names the marks that all waterfalls share. */
function pageMarks(page: Waterfall, now: TrueTime, hasKey: boolean): readonly PlotMark[] {
  const { rows } = page;
  const blocked = blockedRows(page).length;
  const packets = rows.flatMap(({ resource, packets }) => packets.map((packet) => ({ ...packet, resource })));
  const held = packets.filter(({ waitsFor }) => waitsFor !== null);
  const pointsOf = (some: typeof packets) => some.map(({ at, resource }): Pair => [at, resource]);
  const marks: PlotMark[] = [
    ...rows.flatMap(({ resource: y, discovered, requested, complete }): PlotMark[] => [
      ...((requested ?? now) > discovered
        ? [{ bar: [discovered, requested ?? now], y, dashed: true, label: 'queued' } as const]
        : []),
      {
        curve:
          requested === null
            ? []
            : [
                [requested, y],
                [complete ?? now, y],
              ],
        color: complete === null ? 'grey' : 'green',
      },
    ]),
    ...held
      .filter(({ resource, used }, index) => held[index - 1]?.resource !== resource || held[index - 1]?.used !== used)
      .map(({ at, used, resource }): PlotMark => ({ bar: [at, used ?? now], y: resource, color: 'fault' })),
    { dots: pointsOf(packets.filter(({ resource }) => resource > 0)), color: 'green' },
    {
      dots: pointsOf(packets.filter(({ resource }) => resource === 0)),
      color: 'green',
      label: hasKey ? 'packets arrive' : undefined,
      side: 'right',
    },
    { dots: pointsOf(held), color: 'fault', label: blocked > 1 ? 'held back' : undefined },
    { dots: pointsOf(packets.filter(({ isWrong }) => isWrong)), color: 'red', label: 'out of turn' },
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
      color: 'now',
      label: hasKey ? 'gap filled' : undefined,
    },
    {
      point: [(start + end) / 2, rows.length - 0.45],
      color: 'fault',
      strong: blocked > 1,
      label: `${blocked} blocked`,
      side: 'below',
    },
  ];
}
