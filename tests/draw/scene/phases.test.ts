/** The phases form, and how the runs end that open with it. */
import { describe, expect, it } from 'vitest';
import { atOnce } from '../../../src/core/base/at-once.ts';
import { passingWorld, type Simulation } from '../../../src/core/sim/engine/simulation.ts';
import { checkScene } from '../../../src/draw/scene/check-scene.ts';
import { arrangeScene } from '../../../src/draw/scene/forms.ts';
import { routeArrows } from '../../../src/draw/scene/phases/arrows.ts';
import { namesWidth } from '../../../src/draw/scene/phases/lanes.ts';
import { gridOf } from '../../../src/draw/scene/phases/layout.ts';
import { drawResults } from '../../../src/draw/scene/phases/results.ts';
import { storyOf, tallyIn } from '../../../src/draw/scene/phases/story.ts';
import { passesThrough } from '../../../src/draw/track.ts';
import { outcomeOf } from '../../../src/story/outcome/outcome.ts';
import { measureScene, sceneAt } from '../../../src/tell/still-scene.ts';
import { edited, galleryRun, runText } from '../../support/gallery-run.ts';
import { defectsOf, momentTimes, SIZES } from '../../support/scenes.ts';

function look(run: Simulation, ms: number, standsAlone = false) {
  const input = { ...sceneAt(run, passingWorld(run, Math.round(ms * 1000)), 'phases'), standsAlone };
  const story = storyOf(input, input.content.scene.phases ?? {});
  const picture = arrangeScene(atOnce(measureScene(run, 'phases')), SIZES.laptop)(input);
  return {
    input,
    story,
    picture,
    titles: story.bands.map(({ title }) => title).join(', '),
    words: picture.labels.flatMap((shape) => (shape.kind === 'text' ? shape.text : [])),
    votes: (band: number) => tallyIn(story, story.bands, band)?.votes,
  };
}

describe('the phases form', () => {
  it('draws the five bands of PBFT with every message', () => {
    const { titles, story, picture } = look(galleryRun('pbft/three-phases'), 110);
    expect(titles).toBe('request, pre-prepare, prepare, commit, reply');
    expect(story.bands.map(({ arrows }) => arrows.length)).toEqual([1, 3, 9, 12, 4]);
    expect(picture.focus).toHaveLength(29);
  });

  it('counts neither a missing vote nor a false one', () => {
    expect(look(galleryRun('pbft/checkpoint'), 90).votes(3)).toEqual([true, true, true, undefined]);
    expect(look(galleryRun('pbft/lying-backup'), 90).votes(3)).toEqual([true, true, true, false]);
  });

  it('gives a new view new bands, and does not announce them', () => {
    const run = galleryRun('pbft/prepared-survives');
    expect(look(run, 320).titles).toMatch(/timeout, view change.*new view, prepare, commit, reply$/);
    expect(look(run, 95).words).not.toContain('view change');
  });

  it('gives a retry a band of its own', () => {
    expect(look(galleryRun('two-phase-commit/coordinator-crashes'), 600).titles).toMatch(/^request.*vote.*request/);
  });

  it.each([
    'consensus/stabilization',
    'consensus/forget-promise',
    'pbft/no-commit-phase',
    'two-phase-commit/forget-vote',
    'three-phase-commit/slow-coordinator',
    'election/bully',
    'tcp-connection/no-time-wait',
    'tcp-connection/simultaneous-close',
  ])('keeps the order of the trace on each lane of %s, under titles', (name) => {
    const run = galleryRun(name);
    for (const time of momentTimes(run)) {
      const { story } = look(run, time / 1000);
      const { placeOf } = gridOf(story, SIZES.laptop, { names: 7 });
      const arrows = story.bands.flatMap((band) => band.arrows);
      const drawn = [
        ...arrows.flatMap(({ send, start, ends }) => [{ event: send.id, stop: start }, ...ends]),
        ...story.stops.flatMap((stop) =>
          [stop.event, ...stop.badges.map(({ event }) => event.id)].map((event) => ({ event, stop })),
        ),
      ].flatMap(({ event, stop }) => {
        const place = stop && placeOf(stop);
        return place ? { event, process: stop.process, at: run.trace.at(event), ...place } : [];
      });
      const wrong = drawn.filter((a) =>
        drawn.some((b) =>
          a.process === b.process && a.at < b.at ? a.right >= b.x : run.trace.cause(b.event) === a.event && a.x > b.x,
        ),
      );
      expect(wrong).toEqual([]);
      expect(story.bands.map(({ title }) => title)).not.toContain('');
    }
  });

  it.each([
    ['consensus/kept-undecided', 143.585, 'prepare, promise, accept, prepare, refuse'],
    ['two-phase-commit/forget-decision', 406.604, 'prepare, vote, decision, ask, decision'],
    ['tcp-connection/simultaneous-open', 60, 'SYN, SYN-ACK'],
  ])('keeps the essential bands and the key messages in a single picture of %s', (name, ms, titles) => {
    const run = galleryRun(name);
    expect(look(run, ms, true).titles).toBe(titles);
    for (const time of momentTimes(run).filter((at) => at <= ms * 1000)) {
      const keysOf = (standsAlone: boolean) =>
        look(run, time / 1000, standsAlone).picture.focus.filter(({ weight }) => weight === 'key');
      expect(keysOf(true)).toHaveLength(keysOf(false).length);
    }
  });

  it('makes the lieutenant who counts the subject of the decision', () => {
    const { moment } = look(galleryRun('byzantine-generals/four-with-a-false-lieutenant'), 100).input;
    expect(moment?.text).toContain(`${moment?.process} counts`);
  });

  it('crosses messages that cross', () => {
    const { bands } = look(galleryRun('tcp-connection/simultaneous-close'), 400).story;
    expect(bands.filter(({ title }) => title === 'FIN').map(({ arrows }) => arrows.length)).toEqual([2]);
  });

  it('keeps the columns in place, and the arrows clear of badges and tallies', () => {
    const run = galleryRun('consensus/two-proposers');
    const columns = momentTimes(run).map((time) => {
      const { story } = look(run, time / 1000);
      const grid = gridOf(story, SIZES.laptop, { names: namesWidth(story.input.content) });
      const boxes = grid.columns.flatMap((column) => drawResults(story, grid, column)).map(({ box }) => box);
      expect(
        routeArrows(story, grid, boxes).filter(({ points }) => boxes.some((box) => passesThrough(points, box))),
      ).toEqual([]);
      return grid.columns.map(({ box }) => box.x).join();
    });
    expect(new Set(columns).size).toBe(1);
  });

  it.each([
    ['two-phase-commit/forget-vote', 243.521, 'forgot its yes vote', 'yes vote forgotten'],
    ['three-phase-commit/slow-coordinator', 600, 'was only paused', 'wakes up'],
    ['consensus/forget-promise', 140, 'forgot that in a crash', 'forgets'],
    ['consensus/back-off', 320.611, 'P2 waits a random time', 'waits a random time'],
    ['consensus/kept-undecided', 143.585, 'slow message', 'too late'],
    ['consensus/accept-is-no-promise', 260, 'from a lower ballot', 'should refuse'],
    ['pbft/lying-backup', 250, 'S4 sent a fake reply', 'fake reply'],
  ])('marks the cause that the sentence of %s gives', (name, ms, cause, note) => {
    const { input, words } = look(galleryRun(name), ms);
    expect(input.moment?.text).toContain(cause);
    expect(words).toContain(note);
  });

  it('stays readable in a long run of seven replicas with losses', () => {
    const run = runText(
      'pbft processes=7 duration=3s\nnetwork delay=5..40ms loss=5%\n@10ms..3s every=200ms C1 write x\n@1s crash S1',
    );
    expect(run.trace.length).toBeGreaterThan(1600);
    expect(defectsOf(run, Object.values(SIZES), momentTimes(run), { figure: 'phases' })).toEqual([]);
  });

  it('dashes a pause that a crash ends', () => {
    const run = runText('pbft duration=1s\n@10ms C1 write x\n@25ms..900ms pause S2\n@60ms crash S2');
    const lanes = look(run, 100).picture.ground.filter(({ kind }) => kind === 'path');
    expect(lanes.filter(({ stroke, dash }) => stroke === 'fault' && dash)).toHaveLength(2);
  });

  it.each([
    ['consensus/minority-quorum', 267.808, 'decided before'],
    ['two-phase-commit/ignore-a-no', 93.114, 'should abort'],
  ])('writes the note on a result of several lines in %s', (name, ms, note) => {
    const { story, words } = look(galleryRun(name), ms);
    expect(story.notes.map((one) => story.say(one.words))).toContain(note);
    expect(words).toContain(note);
  });

  it('takes its bands as plain data', () => {
    const phases = { bands: { Vote: { title: 'ballot', needs: 3 } } };
    expect(checkScene({ phases }, ['S1']).ok).toBe(true);
    expect(checkScene({ phases: { bands: { Vote: { needs: 'all' } } } }, ['S1']).ok).toBe(false);
    const story = storyOf(look(galleryRun('two-phase-commit/all-vote-yes'), 150).input, phases);
    expect(story.bands.slice(0, 3).map(({ title }) => title)).toEqual(['Request', 'Prepare', 'ballot']);
    expect(tallyIn(story, story.bands, 2)).toMatchObject({ process: 'T1', heading: 'needs 3' });
  });
});

describe('the outcome', () => {
  it.each([
    ['pbft/lying-primary', 'fine', '3 of 3 loyal replicas'],
    ['pbft/first-reply', 'broken', 'a liar made up'],
    ['consensus/two-proposers', 'fine', 'Only red is chosen'],
    ['consensus/minority-quorum', 'broken', 'red and blue'],
    ['two-phase-commit/one-votes-no', 'allowed', 'Both transactions aborted'],
    ['three-phase-commit/all-vote-yes', 'fine', '9 transactions committed'],
    ['three-phase-commit/partition', 'allowed', 'not atomic'],
    ['saga/no-compensation', 'broken', 'has paid'],
    ['tcp-connection/cold-start', 'fine', 'Each of the 4 connections'],
  ])('of %s is %s', (name, result, words) => {
    expect(outcomeOf(galleryRun(name))).toMatchObject({ result, text: expect.stringContaining(words) });
  });

  it('is harm if the coordinator never returns', () => {
    const run = edited('two-phase-commit/coordinator-crashes', ['\n@100ms..1.5s crash', '\n@100ms crash']);
    expect(outcomeOf(run)).toMatchObject({ result: 'allowed', text: expect.stringContaining('3 databases') });
  });
});
