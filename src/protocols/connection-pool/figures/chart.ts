/** A row for each socket with its states over time, below a row with the result of each request. */

import type { Pair, RunSoFar, Scene, Trace, TrueTime, World, XyElement } from '../../toolkit.ts';
import { count, eventsOfKind, pageAt, present, stateIn, tiles, timeAxis } from '../../toolkit.ts';
import { client, portsIn } from '../algorithm/client.ts';
import { CLIENT, SERVER, stepsIn } from '../algorithm/messages.ts';

/** So many requests of a longer run are in view. */
const REQUESTS_IN_VIEW = 100;

const LOOKS = {
  opening: { color: 'grey' },
  busy: { color: 'green' },
  idle: { color: 'blue' },
  closing: { color: 'grey' },
  'time-wait': { color: 'yellow', label: 'TIME-WAIT' },
};

export function socketsChart(world: World, { scenario, trace }: RunSoFar): Scene {
  const state = present(stateIn(client, world, CLIENT), 'client');
  const { sockets } = state;
  const { from, to } = pageAt(world.at, scenario.duration, REQUESTS_IN_VIEW * state.options.interval);
  const dotsOf = (found: readonly { readonly at: TrueTime }[]) =>
    found.filter(({ at }) => at >= from).map(({ at }): Pair => [at, 0]);
  const inView = { since: from };
  const answers = stepsIn('answer', trace, inView);
  const failure = { crosses: true, color: 'fault' };
  const marks: readonly XyElement[] = [
    ...socketBars(trace, from, world.at),
    {
      dots: dotsOf(answers.filter(({ detail }) => detail.request === detail.response)),
      color: 'green',
      label: 'answered',
    },
    {
      dots: dotsOf(answers.filter(({ detail }) => detail.request !== detail.response)),
      color: 'fault',
      label: 'wrong response',
    },
    { dots: dotsOf(stepsIn('time-out', trace, inView)), ...failure, label: 'timed out' },
    { dots: dotsOf(stepsIn('no-socket', trace, inView)), ...failure, label: 'no free socket' },
  ];
  return {
    cards: tiles([CLIENT, SERVER], (id) =>
      id === CLIENT ? count(portsIn(state, 'free').length, 'free socket') : 'answers',
    ),
    plots: [
      {
        x: timeAxis(from, to),
        y: { title: `The sockets of ${CLIENT}`, from: -1.3 },
        lanes: ['requests', ...sockets.map(({ port }) => `socket ${port}`)],
        marks,
        note: 'Grey: opens or closes. Green: in use. Yellow: TIME-WAIT. Blue: idle in the pool.',
      },
    ],
  };
}

/** A bar lasts until its socket changes, or the client crashes. */
function socketBars(trace: Trace, from: TrueTime, now: TrueTime): readonly XyElement[] {
  const crashes = eventsOfKind(trace, 'crash').filter((id) => trace.lanes[trace.lane(id)] === CLIENT);
  const changes = [
    ...stepsIn('sockets', trace, { since: from }).map(({ id, detail }) => ({ id, states: detail.states })),
    ...crashes.map((id) => ({ id, states: [] })),
  ].sort((a, b) => a.id - b.id);
  return changes.flatMap(({ id, states }, place) =>
    states.flatMap((state, index): XyElement[] => {
      if (state === 'free' || changes[place - 1]?.states[index] === state) return [];
      const next = changes.find((later) => later.id > id && later.states[index] !== state);
      const end = next ? trace.at(next.id) : now;
      return end < from ? [] : [{ bar: [Math.max(from, trace.at(id)), end], y: index + 1, ...LOOKS[state] }];
    }),
  );
}
