/** Green means promised. */
import { describe, expect, it } from 'vitest';
import { atOnce } from '../../../src/core/base/at-once.ts';
import { explainRun } from '../../../src/node/api/explain.ts';
import { trySettings } from '../../../src/store/foresight.ts';
import { answerOf } from '../../../src/story/answer/answer.ts';
import { shownSeverity } from '../../../src/story/map/trial-result.ts';
import { outcomeOf } from '../../../src/story/outcome/outcome.ts';
import { measureRun } from '../../../src/story/plot/measure-run.ts';
import { readMetric } from '../../../src/story/plot/metric.ts';
import { usualMeasure } from '../../../src/story/plot/suggestions.ts';
import { galleryRun, runText, textOf } from '../../support/gallery-run.ts';

const LUCKY = `${textOf('quorum/overlap')}\nset W=1`;

describe('a run with R + W = N that misses no write', () => {
  const run = runText(LUCKY);

  it('is lucky, and not green', () => {
    expect(outcomeOf(run)).toMatchObject({ result: 'open', doubt: 'lucky', risk: { damage: 'stale-read' } });
    expect(outcomeOf(run).text).toContain('This run was lucky. R + W = 3 is not more than N = 3');
    expect(atOnce(answerOf(run)).effect).toMatchObject({ difference: 'lucky', verdict: 'no harm this time' });
    const dropped = atOnce(answerOf(runText(`${LUCKY}\n@20ms drop C1-S3.1`), run.scenario)).effect;
    expect(dropped).toMatchObject({
      difference: 'lucky',
      verdict: 'no harm',
    });
  });

  it('keeps its result in the library', () => {
    expect(explainRun(run).outcome).toMatchObject({ result: 'fine', doubt: 'lucky' });
    expect(explainRun(galleryRun('quorum/overlap')).outcome).not.toHaveProperty('doubt');
  });

  it('is not green on the slider', () => {
    const places = [1, 2].map((from) => ({ from, to: from + 1 }));
    const samples = atOnce(trySettings(galleryRun('quorum/overlap'), { id: 'W', fallback: 2, places }));
    expect(samples.map(shownSeverity)).toEqual(['lucky', 'fine']);
  });

  it('is plotted by its damage, which no claim reports', () => {
    const metric = atOnce(readMetric(usualMeasure(run), run)).value;
    const stale = runText(`${textOf('quorum/overlap')}\nset R=1`);
    expect(metric).toMatchObject({ name: 'The run does damage', unit: 'condition' });
    expect([run, stale].map((one) => atOnce(measureRun(one, 1, [metric])).values[0])).toEqual([false, true]);
  });
});

it('a run that gets away with a flaw is lucky', () => {
  const outcome = outcomeOf(runText('raft seed=42 duration=2s\nbreak forget-vote'));
  expect(outcome).toMatchObject({ result: 'open', doubt: 'lucky', text: expect.stringContaining('saves its vote') });
});

it.each([
  [
    'raft clients=2 seed=42 duration=3s\n@500ms C1 write x=1\nwhen "step role role=leader on S3" C2 read x',
    'C2 never sends',
  ],
  ['lamport duration=1s\n@100ms..300ms crash S1\n@200ms trigger S1 timer=toS2', 'never happens'],
])('a run is not green if an order is never carried out (%#)', (text, words) => {
  const run = runText(text);
  expect(outcomeOf(run)).toMatchObject({ result: 'open', doubt: 'undone' });
  expect(String(outcomeOf(run).brief)).toContain(words);
  expect(explainRun(run).outcome).toMatchObject({ result: 'fine', doubt: 'undone' });
});
