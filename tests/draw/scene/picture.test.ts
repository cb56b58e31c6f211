/** What the renderer adds from the run, and what the scenes of the gallery say at their telling moments. */

import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { atOnce } from '../../../src/core/base/at-once.ts';
import { advance, begin, passingWorld, runToEnd, type Simulation } from '../../../src/core/sim/engine/simulation.ts';
import { hueOf } from '../../../src/draw/colors.ts';
import { PALETTE } from '../../../src/draw/palette.ts';
import { arrangeScene } from '../../../src/draw/scene/forms.ts';
import { arrange } from '../../../src/draw/scene/layout/arrange.ts';
import type { Shape } from '../../../src/draw/shapes.ts';
import { FONTS, wrapped } from '../../../src/draw/text.ts';
import { figureSvg } from '../../../src/media/picture-file.ts';
import { measureScene, sceneAt } from '../../../src/tell/still-scene.ts';
import { galleryRun, mended, runText } from '../../support/gallery-run.ts';
import { pageScene } from '../../support/page-scene.ts';
import { SIZES } from '../../support/scenes.ts';

const words = (shapes: readonly Shape[] = []) =>
  shapes.flatMap((one) => (one.kind === 'text' && one.text ? [one.text] : [])).join(' ');

function input(run: string | Simulation, ms: number) {
  const simulation = typeof run === 'string' ? galleryRun(run) : run;
  const moment = sceneAt(simulation, passingWorld(simulation, ms * 1000));
  const picture = arrangeScene(atOnce(measureScene(simulation)), SIZES.laptop)(moment);
  const card = (id: string) => picture.cards.find(({ content }) => content.id === id);
  return { ...picture, card, says: (id: string) => words(card(id)?.shapes) };
}

describe('the renderer', () => {
  it('numbers the messages of the sentence, requests included, and fills the label of the key one', () => {
    const { focus, flights } = input('fencing/figure-8-5', 3203.65);
    expect(focus.map(({ shapes, color }) => [words(shapes), color, shapes[0]?.fill])).toEqual([
      ['1 lease, token 33', 'accent', 'surface'],
      ['2 lease, token 34', 'role-leading', 'surface'],
      ['3 write, token 34', 'role-leading', 'surface'],
      ['4 write, token 33', 'accent', 'accent'],
      ['5 write refused', 'fault', 'surface'],
    ]);
    expect(flights).toEqual([]);
  });

  it('shows on the page, as a dot, a message that a prepared slide is not about', () => {
    const { flights } = pageScene(galleryRun('fencing/figure-8-5'), 3_203_650, SIZES.laptop);
    expect(flights).toMatchObject([{ isFaint: true, message: { words: 'lease denied' } }]);
  });

  it('draws a silence, and ends a message at a crashed process without calling it lost', () => {
    expect(input('lease/holder-dies', 2912).focus).toMatchObject([{ fate: 'silent', words: 'no renewal' }]);
    const { focus } = input(runText('quorum duration=1s\nnetwork delay=30ms\n@0s crash S3\n@10ms C1 read x'), 50);
    expect(focus.flatMap(({ fate, isUntold }) => (isUntold ? [] : fate)).sort()).toEqual([
      'arrived',
      'arrived',
      'crashed',
    ]);
  });

  it('lets an arrow grow with its message', () => {
    const [early, late] = [232, 234].map((ms) => input('dns/walk', ms).focus.find(({ fate }) => fate === 'under way'));
    const tipOf = ({ arrow }) => Number.parseFloat(arrow.at(-1).path.slice(1));
    expect(late.message.send).toBe(early.message.send);
    // It travels to the left, and has not arrived.
    expect(tipOf(late)).toBeLessThan(tipOf(early) - 5);
    expect(tipOf(late)).toBeGreaterThan(late.points.at(-1).x + 5);
  });

  it('gives a broadcast one label, and a single step no number', () => {
    expect(
      input('quorum/overlap', 380)
        .focus.map(({ shapes }) => words(shapes))
        .sort(),
    ).toEqual(['', '', 'read x']);
  });

  it('has a key of the icons that are in view, but not on a phone', () => {
    const run = galleryRun('quorum/forget-values');
    expect(words(input(run, 0).key?.shapes)).toBe('');
    const withDisks = mended('quorum/forget-values');
    expect(words(input(withDisks, 0).key?.shapes)).toBe('on disk');
    expect(arrange(atOnce(measureScene(withDisks)), SIZES.phone).key).toBeUndefined();
  });

  it('keeps a name and its number on one line', () => {
    expect(wrapped('doubts Lieutenant 3', FONTS.strong, 128)).toEqual(['doubts', 'Lieutenant 3']);
  });

  it('leaves nothing of the operation before', () => {
    expect(
      input('dns/walk', 700)
        .focus.map(({ shapes }) => words(shapes))
        .sort(),
    ).toEqual(['1 www?', '2 10.0.0.1']);
  });

  it('draws routine traffic without words or arrows', () => {
    const { flights } = input('chain/one-write', 400);
    const routine = flights.filter(({ message }) => message.isRoutine);
    expect(routine.length).toBeGreaterThan(0);
    expect(routine.flatMap(({ arrow, shapes }) => [...arrow, ...words(shapes)])).toEqual([]);
  });

  it('shows what was lost, and who is crashed, paused or cut off', () => {
    expect(input('quorum/overlap', 444).focus.map(({ shapes }) => words(shapes))).toContain('1 lost: write x=new v2');
    const { says } = input(
      runText('quorum duration=1s\n@50ms C1 read x\n@0s pause S1\n@0s isolate S2\n@0s crash S3'),
      100,
    );
    expect(says('S1')).toMatch(/^Replica 1 paused .* 1 message waits$/);
    expect(says('S2')).toMatch(/^Replica 2 cut off/);
    expect(says('S3')).toMatch(/^Replica 3 crashed/);
  });

  it('marks the sides while a partition lasts, if no straight wall parts them', () => {
    expect([40, 455, 1600].map((ms) => input('consensus/minority', ms).sides?.length === 2)).toEqual([
      false,
      true,
      false,
    ]);
  });

  it('shows a timer that runs out to some effect, and not that of a heartbeat', () => {
    expect(input('two-phase-commit/vote-timeout', 200).card('T1')?.timer?.name).toBe('voteTimeout');
    expect(input('chain/one-write', 400).cards.flatMap(({ timer }) => timer ?? [])).toEqual([]);
  });

  it('leaves stopwatches and healthy links out of a moment that is not about them', () => {
    const { cards, key } = input('mutex/ricart-agrawala', 50);
    expect([...cards.flatMap(({ timer }) => timer ?? []), ...words(key?.shapes)]).toEqual([]);
    const { links } = input('mutex/ricart-agrawala', 10);
    expect(links.map(({ shapes, isSeen }) => [shapes, isSeen])).toEqual(Array(3).fill([[], true]));
  });

  it('keeps a client that does nothing on the page, and leaves it out of a file', () => {
    const run = runText('rpc clients=2 duration=1s\n@10ms C1 append rent=1');
    expect(input(run, 500).says('C2')).toContain('Client 2');
    expect(figureSvg(run, 500_000)).not.toContain('>Client 2<');
  });

  it('lights the row that has just changed, with its old value', () => {
    const run = galleryRun('fencing/figure-8-5');
    const { cards } = input(run, run.trace.at(run.trace.steps('grant')[1] ?? 0) / 1000);
    const lit = cards.filter(({ shapes }) => shapes.some(({ fill }) => fill === 'accent-soft'));
    expect(lit.map(({ shapes }) => words(shapes))).toEqual([expect.stringContaining('last token 34 33')]);
  });

  it('finds the same room however far the run has been computed', () => {
    const whole = galleryRun('consensus/two-proposers');
    expect(atOnce(measureScene(advance(begin(whole.scenario, whole.protocol), 120_000)))).toEqual(
      atOnce(measureScene(whole)),
    );
  });
});

describe('the scenes of the gallery', () => {
  it('explains a dashed arrow', () => {
    expect(words(input('craq/clean-and-dirty', 626.592).ground)).toContain('still on its way');
  });

  it('Paxos: red is chosen, and the second proposer must propose it', () => {
    const { says, labels } = input('consensus/two-proposers', 262);
    expect(words(labels)).toBe('majority: red is chosen');
    expect(says('P2')).toBe(
      'Proposer 2 preparing round 1, ballot 1.P2 wants blue promises 1, needs 2 hears of red: must propose it',
    );
    expect(words(input('consensus/two-proposers', 130).labels)).toBe('');
    expect(words(input('consensus/forget-promise', 300).labels)).toContain('blue is chosen too');
  });

  it('two-phase commit: who has voted yes is blocked while the coordinator is down', () => {
    expect(input('two-phase-commit/coordinator-crashes', 600).says('S1')).toMatch(
      /in doubt decision \? vote yes locked for x=1 blocked: cannot decide$/,
    );
    expect(input('two-phase-commit/one-votes-no', 400).says('S3')).toMatch(/decision abort vote no/);
  });

  it('DNS: the client knows the address only when the reply has arrived', () => {
    const run = galleryRun('dns/walk');
    const answered = (run.trace.operations[0]?.return ?? 0) / 1000;
    expect(input(run, answered - 0.001).says('C1')).toBe('Client waits looks up www');
    expect(input(run, answered).says('C1')).toContain('www 10.0.0.1');
    expect(input('dns/change-seen-late', 1500).says('R1')).toContain('gives an old answer');
  });

  it('chain: the pointers close the gap, and a tail that was taken out is said not to know it', () => {
    const run = galleryRun('chain/middle-fails');
    const pointers = (ms: number) =>
      sceneAt(run, passingWorld(run, ms * 1000)).content.pointers.map(({ from, to }) => `${from}-${to}`);
    expect([900, 1500].map(pointers)).toEqual([['S1-S2', 'S2-S3'], ['S1-S3']]);
    expect(input('chain/no-lease', 1500).says('S3')).toContain('taken out, and does not know it');
  });
});

describe('colours', () => {
  it('are what their names say, and differ from process to process', () => {
    expect([hueOf('red'), hueOf('Blue'), hueOf(3), hueOf('3')]).toEqual(['red', 'blue', 'epoch-3', 'epoch-3']);
    expect(new Set(['S1', 'S2', 'S3', 'S4', 'S5', 'S6'].map(hueOf)).size).toBe(6);
    expect(hueOf('constructor')).toMatch(/^epoch-/);
  });

  it('in a file are those of the page', () => {
    const tokens = readFileSync('src/app/base/styles/tokens.css', 'utf8');
    for (const [name, values] of Object.entries(PALETTE))
      expect(
        [...tokens.matchAll(new RegExp(`--${name}: (#\\w+);`, 'g'))].map(([, value]) => value),
        name,
      ).toEqual(values);
  });
});

describe('a scene as a file', () => {
  it('has its caption with names, and needs nothing of the page', () => {
    const svg = figureSvg(galleryRun('consensus/two-proposers'), 262_000, { theme: 'dark' });
    expect(svg).toContain(
      '<title>Acceptor 1 promises ballot 1.P2 and reports that it has accepted red. (at 0.251 s)</title>',
    );
    expect(svg).toContain(`fill="${PALETTE.red[1]}"`);
    expect(svg).not.toMatch(/var\(|class=|NaN|undefined/);
  });

  it('lets no caption of a scene hide the outcome', () => {
    const run = galleryRun('dns/walk');
    const captioned = runToEnd({ ...run.scenario }, { ...run.protocol, scene: () => ({ caption: 'Mine.' }) });
    expect(figureSvg(captioned, 300_000)).toContain('<title>Mine.');
    expect(figureSvg(captioned, run.reached)).toContain('<title>Every answer was up to date');
  });

  it('keeps what users wrote as text', () => {
    const svg = figureSvg(runText('consensus clients=1 duration=1s\n@1ms C1 write x="<b>&"'), 500_000);
    expect(svg).toContain('&lt;b&gt;&amp;');
    expect(svg).not.toContain('<b>');
  });
});
