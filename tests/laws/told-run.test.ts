/** An edit is told with each hidden run computed once, and the page tells it as a command does. */

import { range } from 'd3';
import { describe, expect, it } from 'vitest';
import { atOnce } from '../../src/core/base/at-once.ts';
import { printText } from '../../src/core/scenario/text/print.ts';
import { runToEnd } from '../../src/core/sim/engine/simulation.ts';
import { formOf } from '../../src/draw/scene/forms.ts';
import { extendRunAfterEdit, sessionPlayer } from '../../src/store/playback.ts';
import { createSession } from '../../src/store/session/session.ts';
import { measureDetail } from '../../src/tell/measure-scene.ts';
import { tellRun } from '../../src/tell/tell-run.ts';
import { lastClick } from '../support/clicked-runs.ts';
import { casesPerProtocol, sampled } from '../support/run-count.ts';
import { labProtocols } from '../support/tested-protocols.ts';

const cases = labProtocols.flatMap(({ id }) => range(sampled(casesPerProtocol(4))).map((number) => ({ id, number })));

/** Opens the run before the last click, and makes that click. The figure is measured meanwhile, as on the page. */
function clicked({ before, run }, protocol = before.protocol) {
  const session = createSession(before.scenario, protocol);
  const player = sessionPlayer(session);
  const settle = () => {
    const figure = measureDetail(formOf, session.getState().simulation);
    while (player.needsComputing()) {
      player.compute(5);
      figure.next();
    }
    atOnce(figure);
  };
  settle();
  session.edit((scenario) => ({ ...scenario, faults: run.scenario.faults }), 'click');
  session.compute(Infinity, Infinity);
  atOnce(extendRunAfterEdit(session));
  settle();
  return session.getState();
}

describe.each(cases)('$id $number', ({ id, number }) => {
  const texts = (moments) => moments.map(({ at, title, text }) => [at, title, text]);

  it('is told on the page as it is from its text alone', () => {
    const click = lastClick(id, number);
    const { simulation, chapter, told } = clicked(click);
    const fresh = runToEnd(simulation.scenario, simulation.protocol);
    const alone = atOnce(tellRun(fresh, { outcome: true, chapterAt: 0, answer: { before: told.before } }));
    expect(texts(chapter.moments)).toEqual(texts(alone.chapter.moments));
    expect(told.outcome.text).toBe(alone.outcome.text);
    expect(told.answer).toEqual(alone.answer);
  });

  it('computes no run to its end twice', () => {
    const click = lastClick(id, number);
    const { protocol } = click.before;
    // The protocol is asked for the outcome of each run that is judged.
    const judged = new Map();
    const outcome = (world, run) => {
      judged.set(run.trace, printText(run.scenario, protocol));
      return protocol.outcome?.(world, run);
    };
    clicked(click, { ...protocol, outcome });
    const ended = [...judged.values()];
    expect(ended.length).toBeGreaterThan(1);
    expect(ended.filter((text, index) => ended.indexOf(text) < index)).toEqual([]);
  });
});
