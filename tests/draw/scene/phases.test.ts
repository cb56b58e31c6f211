/** The phases form, and how the runs end that open with it. */
import { describe, expect, it } from 'vitest';
import { atOnce } from '../../../src/core/base/at-once.ts';
import { passingWorld, type Simulation } from '../../../src/core/sim/engine/simulation.ts';
import { checkScene } from '../../../src/draw/scene/check-scene.ts';
import { arrangeScene, survey } from '../../../src/draw/scene/forms.ts';
import { storyOf, tallyIn } from '../../../src/draw/scene/phases/story.ts';
import { stillOf } from '../../../src/draw/scene/still.ts';
import { outcomeOf } from '../../../src/story/outcome/outcome.ts';
import { edited, galleryRun, runText } from '../../support/gallery-run.ts';
import { defectsOf, momentTimes, SIZES } from '../../support/scenes.ts';

function look(run: Simulation, ms: number) {
  const still = stillOf(run, passingWorld(run, ms * 1000), 'phases');
  const story = storyOf(still, still.content.scene.phases ?? {});
  const picture = arrangeScene(atOnce(survey(run, 'phases')), SIZES.laptop)(still);
  return {
    still,
    story,
    picture,
    titles: story.bands.map(({ title }) => title).join(', '),
    words: picture.labels.flatMap((shape) => (shape.kind === 'text' ? shape.text : [])),
    votes: (band: number) => tallyIn(story, story.bands, band)?.votes.map(({ counts }) => counts),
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

  it.each(['consensus/stabilization', 'pbft/no-commit-phase', 'tcp-connection/no-time-wait'])(
    'draws every answer right of its cause in %s',
    (name) => {
      const run = galleryRun(name);
      const arrows = look(run, run.reached / 1000).story.bands.flatMap((band) => band.arrows);
      const ends = arrows.flatMap((arrow) => arrow.ends);
      const gaps = arrows.flatMap(({ send, band }) =>
        ends.filter(({ event }) => event === send.cause).map((end) => band - end.band),
      );
      expect(gaps.length).toBeGreaterThan(5);
      expect(Math.min(...gaps)).toBeGreaterThan(0);
    },
  );

  it('stays readable in a long run of seven replicas with losses', () => {
    const run = runText(
      'pbft processes=7 duration=3s\nnetwork delay=5..40ms loss=5%\n@10ms..3s every=200ms C1 write x\n@1s crash S1',
    );
    expect(run.trace.length).toBeGreaterThan(1600);
    expect(defectsOf(run, Object.values(SIZES), momentTimes(run), { figure: 'phases' })).toEqual([]);
  });

  it('takes its bands as plain data', () => {
    const phases = { bands: { Vote: { title: 'ballot', needs: 3 } } };
    expect(checkScene({ phases }, ['S1']).ok).toBe(true);
    expect(checkScene({ phases: { bands: { Vote: { needs: 'all' } } } }, ['S1']).ok).toBe(false);
    const story = storyOf(look(galleryRun('two-phase-commit/all-vote-yes'), 150).still, phases);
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
    ['tcp-connection/cold-start', 'fine', '120 bytes over 4 connections'],
  ])('of %s is %s', (name, result, words) => {
    expect(outcomeOf(galleryRun(name))).toMatchObject({ result, text: expect.stringContaining(words) });
  });

  it('is harm if the coordinator never returns', () => {
    const run = edited('two-phase-commit/coordinator-crashes', ['\n@100ms..1.5s crash', '\n@100ms crash']);
    expect(outcomeOf(run)).toMatchObject({ result: 'allowed', text: expect.stringContaining('3 databases') });
  });
});
