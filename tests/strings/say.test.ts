import { expect, it } from 'vitest';
import { firstSentences, joined, listOf, withoutStop } from '../../src/core/base/words.ts';
import { aboutOf } from '../../src/story/moments/about.ts';
import { moments } from '../../src/story/moments/moments.ts';
import { createCatalog } from '../../src/strings/create-catalog.ts';
import { alreadySays, replaced, say } from '../../src/strings/say.ts';
import { galleryRun } from '../support/gallery-run.ts';

it('takes its data from the slots, with what is joined to them, and not from the words', () => {
  const said = say`Phase 1: ${'S1'} writes x=${3} for ${20} ms and says “alive #${2}” to S2 as a test`;
  expect(said.text).toBe('Phase 1: S1 writes x=3 for 20 ms and says “alive #2” to S2 as a test');
  expect(said.data).toEqual(['S1', 'x=3', '20 ms', '“alive #2”']);
});

it('keeps the data of what is put together, and not its words', () => {
  const why = say` It waits for a reply of ${'S2'}`;
  expect(say`It opens T${1}.${why}`.data).toEqual(['T1. ', 'S2']);
  expect(joined(['A word.', false, why]).data).toEqual(['S2']);
  expect(withoutStop(say`${listOf(['S1', say`a copy at ${'S3'}`])}.`).data).toEqual(['S1', 'S3']);
});

it('colours a tagged phrase, and leaves a tag in a value as text', () => {
  const said = say`${'C1'} <fault>reads ${'<now>old</now>'}</fault>.`;
  expect(said.text).toBe('C1 reads <now>old</now>.');
  expect(Object.keys(said.phrases)).toEqual(['fault']);
  expect(said.phrases.fault).toMatchObject({ text: 'reads <now>old</now>', data: ['<now>old</now>'] });
});

it('knows the sentences that were put in, as long as they are shown', () => {
  const down = () => say`${'S1'} is down.`;
  const whole = joined([say`${2} writes wait.`, down(), 'Nothing is lost.']);
  expect(alreadySays(whole, down())).toBe(true);
  expect(alreadySays(say`So S1 is down.`, down())).toBe(false);
  expect(alreadySays(firstSentences(whole, 1), down())).toBe(false);
  expect(String(replaced(whole, down()))).toBe('2 writes wait. Nothing is lost.');
});

it('gives a translation the data of the original', () => {
  const texts = { reads: ['<fault>{value}</fault> lo lee {who} a la 1.', ['who', 'value']] };
  const catalog = createCatalog({ language: 'es', texts, translated: [] });
  const reads = catalog.localize('reads', (who, value) => say`${who} <fault>reads x=${value}</fault>`);
  expect(reads('C1', 3)).toMatchObject({
    text: '3 lo lee C1 a la 1.',
    data: ['C1', 'x=3'],
    phrases: { fault: { text: '3', data: ['x=3'] } },
  });
});

it('does not take the article "a" for the value a', () => {
  const run = galleryRun('raft/figure-8');
  const elected = moments(run).find(({ text }) => text.includes('has a majority'));
  expect(run.scenario.workload.map(({ value }) => value)).toContain('a');
  expect(aboutOf(run, elected).values).not.toContain('a');
});
