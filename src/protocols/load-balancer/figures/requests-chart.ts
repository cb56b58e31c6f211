/** A lane for each server: the requests that it was sent, and below them the phases of its breaker. */

import type { Pair, RunSoFar, Scene, Trace, TrueTime, World, XyChart, XyElement } from '../../toolkit.ts';
import { count, pageAt, tiles, timeAxis } from '../../toolkit.ts';
import { balancerIn } from '../algorithm/balancer.ts';
import { BALANCER, serversOf } from '../algorithm/cast.ts';
import { hasLeaders } from '../algorithm/leaders.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { type Options, SECOND } from '../algorithm/options.ts';
import { prefersIdle } from '../algorithm/policy.ts';
import { type Call, callsSince, hasFailed, type Period, periodsSince } from '../story/history.ts';
import { responsesSince } from '../story/response-times.ts';
import { pauseElements } from './pause-elements.ts';

/** Single requests can be told apart on a time axis of this length. */
export const PAGE = 10 * SECOND;
/** How far a breaker's bar is below its server's requests, in lanes. */
const BAR_OFFSET = 0.32;
/** For all lanes together. A chart has at most 256 elements. */
const MAX_BARS = 72;
/** A phase of this length has room for more words, even on a phone. */
const LONG_PHASE = 2 * SECOND;
const COLORS = { closed: 'green', open: 'fault', 'half-open': 'now' } as const;

export function requestsChart(world: World, run: RunSoFar): Scene {
  const { from, to } = pageAt(world.at, run.scenario.duration, PAGE);
  const servers = serversOf(run.scenario);
  const calls = callsSince(run.trace, from);
  const periods = periodsSince(run, from);
  const callsTo = (id: string) => calls.filter(({ server }) => server === id);
  const state = balancerIn(world);
  const collects = state.options.gc !== 'off';
  const most = Math.floor(MAX_BARS / servers.length);
  const showsBusy = prefersIdle(state.options) && !collects;
  const rejected = run.trace.steps('reject', run.trace.countAt(from - 1)).length;
  const marks = servers.flatMap((id, lane) => {
    const own = callsTo(id);
    const changes = periods.filter(({ phases }, index) => phases[lane] !== periods[index - 1]?.phases[lane]);
    // A leader's requests can go nowhere else, so its breaker matters only once it opens.
    const showsBreaker =
      (!hasLeaders(balancerIn(world)) && own.some(hasFailed)) ||
      changes.some(({ phases }) => (phases[lane] ?? 'closed') !== 'closed');
    const shown = showsBreaker ? changes.slice(-most) : [];
    return [
      ...(showsBusy ? busyElements(own, lane, world.at).slice(-most) : []),
      ...(collects ? pauseElements(run.trace, id, lane, [from, world.at]) : []),
      ...(hasLeaders(state) ? [rejectionElement(run.trace, id, lane, from)] : []),
      ...breakerElements(shown, own, lane, world.at),
      ...callElements(own, lane),
    ];
  });
  return {
    cards: tiles(run.scenario.processes, (id) => (servers.includes(id) ? count(callsTo(id).length, 'request') : '')),
    plots: [
      {
        x: timeAxis(from, to),
        y: {
          title: `When ${BALANCER} sent each request${rejected > 0 ? ` (${rejected} ${hasLeaders(state) ? 'were' : 'more'} rejected)` : ''}`,
        },
        lanes: servers,
        marks,
        note: collects
          ? 'Dot: succeeded. Cross: failed. Purple bar: GC pause.'
          : 'Dot: succeeded. Cross: failed. Ring: no result yet.',
      },
      ...(collects || hasLeaders(state) ? [responseChart(run.trace, from, to, state.options)] : []),
    ],
  };
}

function responseChart(trace: Trace, from: TrueTime, to: TrueTime, { gc, gcPause }: Options): XyChart {
  const pause: XyElement = { rule: 'y', at: gcPause, color: 'purple', dashed: true, label: 'one GC pause' };
  const responses = responsesSince(trace, from);
  const dotsOf = (ok: boolean) =>
    responses.filter((one) => one.ok === ok).map(({ sentAt, time }): Pair => [sentAt, time]);
  return {
    x: timeAxis(from, to),
    y: { title: 'Response time of each request', unit: 'duration', from: 0 },
    marks: [
      ...(gc === 'off' ? [] : [pause]),
      { dots: dotsOf(true), color: 'green' },
      { dots: dotsOf(false), color: 'fault', crosses: true },
    ],
    below: true,
    minor: true,
  };
}

/** The requests that never reached their leader. */
function rejectionElement(trace: Trace, leader: string, lane: number, since: TrueTime): XyElement {
  const own = stepsIn('reject', trace, { since }).filter(({ at, detail }) => at >= since && detail.leader === leader);
  return { dots: own.map(({ at }) => [at, lane]), color: 'fault', crosses: true };
}

/** The times at which the server has unanswered requests, apart from those that end in an error. */
function busyElements(calls: readonly Call[], lane: number, now: TrueTime): readonly XyElement[] {
  const spans: [TrueTime, TrueTime][] = [];
  for (const { at, end } of calls.filter((call) => call.end?.result !== 'error')) {
    const last = spans.at(-1);
    if (last !== undefined && at <= last[1]) last[1] = Math.max(last[1], end?.at ?? now);
    else spans.push([at, end?.at ?? now]);
  }
  // A server that has lost a request is idle, but the balancer cannot know that.
  const label = calls.some(hasFailed) ? 'looks busy' : 'busy';
  return spans.map((bar) => ({ bar, y: lane, label }));
}

function callElements(calls: readonly Call[], lane: number): readonly XyElement[] {
  const dotsOf = (test: (call: Call) => boolean) => calls.filter(test).map(({ at }): Pair => [at, lane]);
  return [
    ...burstElements(calls, lane),
    { dots: dotsOf(({ end }) => end?.result === 'ok'), color: 'green' },
    { dots: dotsOf(({ end }) => end === undefined), dashed: true },
    {
      dots: dotsOf(({ end }) => end?.result === 'timeout' || end?.result === 'forgotten'),
      color: 'fault',
      crosses: true,
    },
    { dots: dotsOf(({ end }) => end?.result === 'error'), color: 'fault', crosses: true, label: 'error replies' },
  ];
}

/** Requests that were sent at one instant hide each other, so the latest such burst gets their number. */
function burstElements(calls: readonly Call[], lane: number): readonly XyElement[] {
  const burst = calls.findLast(({ at }, index) => at === calls[index - 1]?.at);
  if (burst === undefined) return [];
  return [{ point: [burst.at, lane], label: `${calls.filter(({ at }) => at === burst.at).length} at once` }];
}

function breakerElements(
  changes: readonly Period[],
  calls: readonly Call[],
  lane: number,
  now: TrueTime,
): readonly XyElement[] {
  return changes.flatMap(({ at, phases }, index): XyElement[] => {
    const phase = phases[lane];
    if (phase === undefined) return [];
    const until = changes[index + 1]?.at ?? now;
    const bar: XyElement = {
      bar: [at, until],
      y: lane + BAR_OFFSET,
      color: COLORS[phase],
      label: index === 0 || until - at > LONG_PHASE ? `breaker ${phase}` : phase,
      side: index === changes.length - 1 ? 'right' : index <= 2 ? 'below' : undefined,
    };
    const during = calls.filter((call) => call.at >= at && call.at <= until);
    const probes = during.filter(({ probe }) => probe).length;
    const point: Pair = [(at + until) / 2, lane - 0.08];
    if (phase === 'open' && index <= 1 && during.length === 0 && until - at > LONG_PHASE)
      return [bar, { point: [point[0], lane], label: 'no requests' }];
    if (phase !== 'half-open' || probes === 0) return [bar];
    return [bar, { point, color: 'now', label: count(probes, 'probe') }];
  });
}
