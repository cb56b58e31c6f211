/**
 * The figure shows the present: at any instant of an edited run, each message in flight that is not routine is drawn, or
 * counted on its link. The expected messages come from the kernel's list of flights.
 */

import { range } from 'd3';
import { describe, expect, it } from 'vitest';
import { printText } from '../../src/core/scenario/text/print.ts';
import { figureTitles, isScene } from '../../src/story/figure-titles.ts';
import { visibilityIn } from '../../src/story/marks/visibility.ts';
import { isRoutine } from '../../src/story/notable.ts';
import { clickedRun } from '../support/clicked-runs.ts';
import { counter } from '../support/counter.ts';
import { pageDrawer } from '../support/page-scene.ts';
import { picker } from '../support/random-clicks.ts';
import { casesPerProtocol, sampled } from '../support/run-count.ts';
import { momentTimes, SIZES, throughWalls } from '../support/scenes.ts';
import { labProtocols } from '../support/tested-protocols.ts';

const checked = counter();
const INSTANTS = 8;
const SEED = Number(process.env.LIGHTCONE_SEED ?? 1);

const cases = labProtocols.flatMap((protocol) => {
  const figure = figureTitles(protocol).find(({ id }) => isScene(protocol, id))?.id;
  return figure ? range(sampled(casesPerProtocol(4))).map((number) => ({ id: protocol.id, figure, number })) : [];
});

/** Some moments, and instants shortly after some sends. */
function instantsOf(run, pick) {
  const { trace } = run;
  const sends = range(Math.min(trace.length, 3000)).filter((id) => trace.kind(id) === 'send' && !isRoutine(run, id));
  const times = range(INSTANTS).flatMap(() => [
    pick([0, ...momentTimes(run)]),
    sends.length > 0 ? trace.at(pick(sends)) + pick([0, 300, 2000, 4500]) : 0,
  ]);
  return [...new Set(times)].filter((at) => at <= run.reached).sort((a, b) => a - b);
}

function travelling({ run, world, moment, only }) {
  const { hidden } = visibilityIn(moment);
  return world.flights
    .filter(({ send, from, to, superfluous }) => !isRoutine(run, send) && from !== to && !superfluous)
    .filter(({ send, from, to }) => !hidden.includes(send) && (!only || (only.includes(from) && only.includes(to))));
}

function defectsOf(picture) {
  const { focus, flights, cards, input } = picture;
  const isDrawn = ({ send, from, to }) =>
    focus.some((one) => one.message?.send === send && one.arrow.length > 0) ||
    focus.some((one) => one.count > 1 && one.from === from && one.to === to) ||
    flights.some(({ message }) => message.send === send);
  const isSample = input.world.drawnOneIn > 1 && picture.ground.some(({ text }) => /^1 in \d+/.test(text));
  // A picture that says it shows one message in so many must show those.
  const isDue = ({ send }) => !isSample || input.world.drawnFlights.some((one) => one.send === send);
  // A small picture leaves out a process that the scene calls idle, and so its messages too.
  const isLeftOut = (id) => input.content.scene.cards?.[id]?.idle && !cards.some(({ content }) => content.id === id);
  const expected = travelling(input).filter((one) => isDue(one) && !isLeftOut(one.from) && !isLeftOut(one.to));
  checked.add('messages', expected.length);
  const isDashed = ({ arrow }) => arrow.some(({ dash, opacity = 1 }) => dash && opacity > 0.7);
  const undrawn = [...new Map(expected.filter((one) => !isDrawn(one)).map((one) => [one.send, one])).values()];
  // Phases have no link for a process without a lane, and no place for a message without a band. They say so.
  const note =
    input.content.scene.phases && picture.ground.find(({ text }) => text?.startsWith('not drawn, but'))?.text;
  const isTold = note && undrawn.length === Number(/: (\d+) messages?$/.exec(note)?.[1] ?? 1);
  return [
    ...(isTold ? [] : undrawn).map(({ message }) => `${message} is not drawn`),
    ...focus
      .filter((one) => one.arrow.length > 0 && one.message && isDashed(one) !== (one.message.fate === 'under way'))
      .map(({ message }) => `${message.address} is ${message.fate}, and its line says otherwise`),
    ...throughWalls(picture, input),
  ];
}

describe('the figure of an edited run', () => {
  it.for(cases)('$id $number draws or counts all that travels', ({ id, figure, number }, { skip }) => {
    const run = clickedRun(id, number);
    const draw = pageDrawer(run, number % 2 ? SIZES.phone : SIZES.laptop, figure);
    const pictures = instantsOf(run, picker(SEED, `travelling ${id} ${number}`)).map((at) => draw(at));
    // A chart draws quantities, and only the messages that its protocol chooses.
    if (pictures[0].timeAxes) skip();
    const defects = pictures.flatMap((one) =>
      defectsOf(one).map((defect) => `${one.input.world.at / 1000} ms: ${defect}`),
    );
    expect(defects, printText(run.scenario, run.protocol)).toEqual([]);
  });
});

checked.atLeast({ messages: cases.length });
