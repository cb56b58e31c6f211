/** A client's latest round. With one server: two messages and four timestamps. With several: where their answers agree. */

import type { EventId, ProcessId, RunSoFar, Scene, Trace, World, XyChart, XyElement } from '../../toolkit.ts';
import {
  abridged,
  amount,
  courseOf,
  inMs,
  messageElements,
  pointAt,
  signed,
  stateIn,
  tiles,
  timeAxis,
} from '../../toolkit.ts';
import { intervalOf } from '../algorithm/agreement.ts';
import { ntpProcess } from '../algorithm/machine.ts';
import { lastSent, stepsIn } from '../algorithm/messages.ts';
import { agreementIn, comparesReplies, type NtpState, offsetOf } from '../algorithm/state.ts';
import { NOTICEABLE } from '../story/corrections.ts';
import { latestClient, readExchange } from '../story/exchange-reading.ts';

interface Round {
  readonly world: World;
  readonly trace: Trace;
  readonly client: ProcessId;
  readonly state: NtpState;
  readonly request: EventId | undefined;
}

export function exchangeChart(world: World, { scenario, trace }: RunSoFar): Scene {
  const { processes, network, duration } = scenario;
  // A round that begins as the run ends has nothing to show.
  const events = world.at < duration ? trace.length : trace.countAt(duration - 1);
  const client = latestClient(trace, events) ?? processes.at(-1) ?? '';
  const state = stateIn(ntpProcess, world, client);
  if (state === undefined) return { plots: [] };
  const request = lastSent('Request', trace.prefix(events), ({ from }) => from === client)?.send;
  const round = { world, trace, client, state, request };
  return {
    cards: tiles(processes, (id) => (state.servers.includes(id) ? 'time server' : 'client')),
    plots: [state.servers.length > 1 ? answers(round) : timestamps(round, 2 * network.delay[1])],
  };
}

/** Of T1 to T4. */
const LANES = [1, 0, 0, 1] as const;
const SIDES = ['below', 'left', 'above', 'below'] as const;

/** `usual`: the expected length of an exchange, µs. */
function timestamps({ world, trace, client, state, request }: Round, usual: number): XyChart {
  const [server = ''] = state.servers;
  const taken = request === undefined ? [] : readExchange(trace, request).timestamps;
  const [t1, t2, t3, t4] = taken;
  const start = t1?.at ?? 0;
  const length = Math.max(1000, usual, (t4?.at ?? world.at) - start);
  const out = t1 && t2 ? `: T2 − T1 = ${signed(t2.reading - t1.reading)}` : '';
  const back = t3 && t4 ? `: T3 − T4 = ${signed(t3.reading - t4.reading)}` : '';
  const marks: XyElement[] = [
    ...taken.map(
      ({ at, reading }, index): XyElement => ({
        dots: [[at, LANES[index] ?? 0]],
        label: `T${index + 1} = ${inMs(reading)}`,
        side: SIDES[index],
      }),
    ),
    ...(t1
      ? messageElements(trace, t1.event, world.at, [1, 0], { color: 'now', label: `request${out}`, side: 'left' })
      : []),
    ...(t3
      ? messageElements(trace, t3.event, world.at, [0, 1], { color: 'now', label: `reply${back}`, side: 'right' })
      : []),
  ];
  const changed = state.rules.offset?.replace(/\bt(?=\d)/g, 'T').replaceAll('-', '−');
  let note = 'T2 − T1 is offset + delay, and T3 − T4 is offset − delay.';
  if (changed === undefined) note += ' Equal delays cancel out.';
  if (t1 && !t4 && stepsIn('undecided', trace, { process: client, latest: 1 })[0]?.at === world.at) {
    marks.push({ dots: [[world.at, 1]], color: 'fault', strong: true, label: 'no reply in time' });
    note = 'Without all four timestamps, there is no offset.';
  }
  if (t1 && t2 && t3 && t4) {
    const offset = offsetOf(state, { t1: t1.reading, t2: t2.reading, t3: t3.reading, t4: t4.reading });
    // At T4, before the correction that may follow at once.
    const truth = pointAt(courseOf(trace, server, t4.at, t4.at), t4.at).error - (t4.reading - t4.at);
    const isWrong = Math.abs(offset - truth) > NOTICEABLE;
    const formula = abridged(changed ?? '((T2 − T1) + (T3 − T4)) / 2', 40);
    marks.push({
      point: [(t1.at + t4.at) / 2, 1.3],
      color: isWrong ? 'fault' : 'green',
      strong: true,
      label: `offset = ${formula} = ${signed(offset)}${isWrong ? `, but the true offset is ${signed(truth)}` : ''}`,
      side: 'below',
    });
    if (!isWrong) note += ` True offset: ${signed(truth)}.`;
  }
  return {
    x: { ...timeAxis(t1 ? start - length / 4 : 0, start + length * 1.16), title: 'true time' },
    y: { from: -0.28, to: 1.62 },
    lanes: [server, client],
    marks,
    note,
  };
}

function answers({ world, trace, client, state, request }: Round): XyChart {
  const { servers, exchanges } = state;
  const truth = request === undefined ? 0 : trace.at(request) - trace.clock(request);
  const isAsking = world.processes.find(({ id }) => id === client)?.snapshot.value === 'waiting';
  const agreement = isAsking ? undefined : agreementIn(state);
  const ends = [0, truth, ...exchanges.map(intervalOf).flatMap(({ low, high }) => [low, high])];
  const margin = Math.max(1000, (Math.max(...ends) - Math.min(...ends)) / 4);
  const isHasty = !comparesReplies(state);
  const verdictOf = (server: ProcessId) => {
    if (agreement === undefined) return { color: 'now', word: 'says' };
    const isUsed = agreement.agreeing.includes(server);
    if (isHasty)
      return isUsed ? { color: 'fault', word: 'first reply, trusted:' } : { color: 'grey', word: 'ignored:' };
    return isUsed ? { color: 'green', word: 'majority:' } : { color: 'fault', word: 'outvoted:' };
  };
  const marks = servers.flatMap((server, y): XyElement[] => {
    const exchange = exchanges.find((one) => one.server === server);
    if (exchange === undefined)
      return request === undefined
        ? []
        : [
            {
              point: [(Math.min(...ends) + Math.max(...ends)) / 2, y],
              color: isAsking ? 'grey' : 'fault',
              strong: !isAsking,
              label: isAsking ? 'no reply yet' : 'no reply',
            },
          ];
    const { low, high } = intervalOf(exchange);
    const { color, word } = verdictOf(server);
    const label = `${word} ${signed(exchange.offset)} ± ${amount((high - low) / 2)}`;
    return [
      { bar: [low, high], y, color },
      {
        arrow: [
          [0, y],
          [exchange.offset, y],
        ],
        color,
      },
      { dots: [[exchange.offset, y]], color, strong: true, label, side: 'above' },
    ];
  });
  if (exchanges.length > 0) marks.push({ rule: 'x', at: truth, label: 'true offset' });
  if (agreement && !isHasty)
    marks.push({ span: [agreement.by - agreement.half, agreement.by + agreement.half], color: 'green' });
  return {
    x: {
      title: 'offset',
      unit: exchanges.length > 0 ? 'duration' : 'none',
      from: Math.min(...ends) - margin,
      to: Math.max(...ends) + margin,
    },
    y: { title: `How far ${client} should move its clock, by each server`, from: -0.8 },
    note: agreement
      ? `${client} moves its clock by ${signed(agreement.by)}.`
      : `${client} needs a majority of servers whose ranges (±) overlap.`,
    lanes: servers,
    marks,
  };
}
