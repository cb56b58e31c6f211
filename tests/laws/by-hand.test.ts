/** What is played by hand is a scenario that replays the same moves. `LIGHTCONE_RUNS=30` tries more. */

import { expect, it } from 'vitest';
import { type Move, offersIn } from '../../src/core/hand/offers.ts';
import { encodeLink } from '../../src/core/scenario/link/link.ts';
import { decodeLink } from '../../src/core/scenario/link/read-link.ts';
import { normalScenario } from '../../src/core/scenario/normal.ts';
import { advance, begin, type Simulation, worldAt } from '../../src/core/sim/engine/simulation.ts';
import { drawWithin } from '../../src/core/sim/randomness.ts';
import { catalog } from '../../src/protocols/catalog.ts';
import { Player } from '../support/by-hand.ts';
import { counter } from '../support/counter.ts';
import { casesPerProtocol } from '../support/run-count.ts';
import { protocols } from '../support/tested-protocols.ts';
import { scenarioOf } from './run.ts';

const checked = counter();
const RUNS = casesPerProtocol(2);
const MOVES = 20;

function eventsBetween({ trace }: Simulation, after: number, until: number) {
  const first = after < 0 ? 0 : trace.countAt(after);
  return Array.from({ length: trace.countAt(until) - first }, (_, index) => trace.event(first + index));
}

/** What reached a process from outside, or failed to. */
function inputsOf(events: ReturnType<typeof eventsBetween>): string[] {
  return events.flatMap((event) => {
    if (event.kind === 'receive') return event.from === event.process ? [] : [`deliver ${event.message}`];
    if (event.kind === 'lost') return event.reason === 'dropped' ? [`lose ${event.message}`] : [];
    if (event.kind === 'timer') return [`trigger ${event.process} ${event.timer}`];
    return event.kind === 'crash' || event.kind === 'restart' ? [`${event.kind} ${event.process}`] : [];
  });
}

function inputOf(move: Move): string | undefined {
  if (move.kind === 'ask') return undefined;
  if ('message' in move) return `${move.kind} ${move.message}`;
  return [move.kind, move.process, ...(move.kind === 'trigger' ? [move.timer] : [])].join(' ');
}

it.each(protocols)('$id does what the player chooses and nothing else, and its link replays it', (protocol) => {
  // Nothing may be held after GST.
  const runs = protocol.gallery.filter(({ text }) => scenarioOf(text).scenario.model.gst === undefined);
  for (let seed = 1; seed <= RUNS; seed += 1) {
    const pick = <Item>(list: readonly Item[], why: string) => list[drawWithin(seed, why, [0, list.length - 1])];
    const { text } = seed === 1 ? runs[0] : pick(runs, protocol.id);
    const { scenario } = scenarioOf(text);
    const original = advance(begin(scenario, protocol), Math.min(scenario.duration, 2_000_000), 1500);
    const start = original.trace.at(drawWithin(seed, 'start', [0, original.trace.length - 1]) >> 1);
    const player = new Player(text, start);
    expect(eventsBetween(player.run, -1, start), text).toEqual(eventsBetween(original, -1, start));
    for (let count = 0; count < MOVES && player.moves.length > 0; count += 1) {
      const deliveries = player.moves.filter(({ kind }) => kind === 'deliver');
      const move = pick(count % 2 === 0 && deliveries.length > 0 ? deliveries : player.moves, `move ${count}`);
      checked.add('moves');
      const before = player.at;
      const events = eventsBetween(player.play(move).run, before, player.at);
      const said = `${JSON.stringify(move)} at ${player.at} of\n${text}`;
      expect(
        events.filter(({ kind }) => kind === 'moot'),
        said,
      ).toEqual([]);
      // The scenario's own faults drop messages too. A reliable link hands on what waited behind a gap, or refuses a forgery.
      const inputs = inputsOf(events).filter((input) => !input.startsWith('lose') || input === inputOf(move));
      if (move.kind === 'deliver' && scenario.network.transport !== 'datagram')
        expect(
          inputs.filter((input) => !input.startsWith(`deliver ${move.message.split('.')[0]}.`)),
          said,
        ).toEqual([]);
      else expect(inputs, said).toEqual(move.kind === 'ask' ? [] : [inputOf(move)]);
    }
    const opened = decodeLink(encodeLink(player.run.scenario, protocol), catalog);
    if (!opened.ok) throw new Error(JSON.stringify(opened.error));
    const again = advance(begin(opened.value.scenario, protocol), player.at);
    expect(eventsBetween(again, -1, player.at), text).toEqual(eventsBetween(player.run, -1, player.at));
  }
});

it.each(protocols)('$id offers only timers that a scenario can trigger', (protocol) => {
  const refused = protocol.gallery.flatMap(({ text }) => {
    const { scenario } = scenarioOf(text);
    const run = advance(begin(scenario, protocol), scenario.duration, 500 * RUNS);
    const moments = Array.from({ length: 4 * RUNS }, (_, index) =>
      run.trace.at(Math.floor((index * run.trace.length) / (4 * RUNS))),
    );
    const moves = moments.flatMap((at) => offersIn(run, worldAt(run, at)).flatMap((offer) => offer.moves));
    const timers = new Map(
      moves.filter(({ kind }) => kind === 'trigger').map((move) => [inputOf(move), { ...move, at: 0 }]),
    );
    checked.add('timers', timers.size);
    const edited = normalScenario({ ...scenario, faults: [...timers.values()] }, protocol);
    return edited.ok ? [] : edited.error.map(({ message }) => message);
  });
  expect([...new Set(refused)]).toEqual([]);
});

it('offers no lost message that a link without retransmission will never send again', () => {
  const text = 'links seed=3 duration=4s\nnetwork loss=30% duplicate=20% transport=reliable\nbreak no-retransmission';
  const lost = { kind: 'deliver', message: 'S3-S2.1' };
  const player = new Player(text, 543_000);
  expect(player.world.undelivered.map(({ message }) => message)).toContain(lost.message);
  expect(player.moves).not.toContainEqual(lost);
});

checked.atLeast({ moves: 80, timers: 300 });
