/** The outcomes of transactions and replicated data follow from the run, edited or not. */
import { expect, it } from 'vitest';
import { parseText } from '../../src/core/scenario/text/text.ts';
import { worldAt } from '../../src/core/sim/engine/simulation.ts';
import { drawAnomaly } from '../../src/draw/scene/elements/anomaly.ts';
import { contentOf } from '../../src/draw/scene/input/content.ts';
import { catalog } from '../../src/protocols/catalog.ts';
import { database } from '../../src/protocols/isolation/algorithm/store.ts';
import { latestAnomaly } from '../../src/protocols/isolation/claims/anomalies.ts';
import { statesIn } from '../../src/protocols/toolkit.ts';
import { moments } from '../../src/story/moments/moments.ts';
import { outcomeOf } from '../../src/story/outcome/outcome.ts';
import { galleryRun, runText, textOf } from '../support/gallery-run.ts';

it.each([
  ['isolation/write-skew', '', 'allowed', /^Nobody is on call\..*write skew\. Snapshot isolation allows write skew\.$/],
  ['isolation/write-skew', 'set level=serializable', 'fine', /^1 doctor is still on call/],
  ['isolation/write-skew', '@200ms C1 write alice=on-call\n@230ms C1 commit', 'allowed', /^C1 and C2 .*write skew/],
  ['isolation/serializable', '@200ms C1 write bob=off\n@230ms C1 commit', 'allowed', /^Nobody .* no anomaly/],
  ['isolation/release-read-locks', '', 'broken', /^Nobody is on call\..*write skew\.$/],
  ['isolation/lost-update', '', 'allowed', /missed C1’s change, then overwrote it/],
  ['lww/last-write-lost', '', 'allowed', /agree on x=2\. x=3 was accepted and is lost/],
  ['lww/last-write-lost', '@1.4s C1 write x=4\n@1.6s C1 write x=5', 'allowed', /agree on x=5\. x=2 was/],
  ['lww/stamps-of-lamport', '', 'fine', /No write was lost/],
  ['dvv/one-replica', '', 'fine', /keep e and f/],
  ['dvv/one-replica', '@0s isolate S2', 'allowed', /not reached every replica/],
  ['dvv/no-dot', '', 'broken', /A write was lost/],
  ['crdt/counter', '', 'fine', /the count 3/],
  ['crdt/counter', '@0s partition S1/S2', 'allowed', /not reached every replica/],
  ['crdt/register', '', 'allowed', /day=Fri is lost/],
  ['accidental-corruption/outvoted', '', 'fine', /filtered out 5 answers/],
  ['accidental-corruption/outvoted', '@1s skew S2 by=500ms\n@1s skew S3 by=500ms', 'allowed', /a wrong time/],
  ['accidental-corruption/outvoted', '@1s crash S2\n@1s crash S3', 'allowed', /got no time/],
])('%s with %j ends %s', (path, more, result, text) => {
  expect(outcomeOf(runText(`${textOf(path)}\n${more}`))).toMatchObject({ result, text: expect.stringMatching(text) });
});

it.each([
  ['isolation/write-skew', 150, ['bob']],
  ['isolation/write-skew', 170, ['nobody']],
  ['crdt/counter', 230, ['max(2,1)', 'max(0,1)']],
])('%s at %d ms shows %j', (path, ms, texts) => {
  const run = galleryRun(path);
  const card = contentOf(run, worldAt(run, ms * 1000)).cards.find(({ id }) => id === 'S1');
  expect(card?.rows.at(-1)).toMatchObject({ cells: texts.map((text) => ({ text })) });
});

it.each([
  ['crdt/add-wins', 'the new tag b1, so the add wins'],
  ['isolation/lost-update', 'C1 commits and releases the lock'],
])('%s tells that %s', (path, words) => {
  expect(
    moments(galleryRun(path))
      .map(({ text }) => text)
      .join(),
  ).toContain(words);
});

it.each([
  ['isolation/phantom', ['value > 100 → desk', 'value > 100 → desk, sofa']],
  ['isolation/double-booking', ['value = noon → no rows']],
])('the cycle of %s shows each query with its rows', (path, texts) => {
  const run = galleryRun(path);
  const { shapes } = drawAnomaly(latestAnomaly(statesIn(database, worldAt(run, run.reached))[0]), 1000);
  for (const text of texts) expect(shapes).toContainEqual(expect.objectContaining({ text }));
});

it.each([
  ['x=x+1', ['update set="x = x + 1"']],
  ['cash=cash-20', ['update set="cash = cash - 20"']],
  ['x="x+1"', []],
  ['x=room-1', []],
])('in isolation, write %s suggests %j', (write, hints) => {
  const warnings: string[] = [];
  expect(parseText(`isolation\n@10ms C1 write ${write}`, catalog, ({ message }) => warnings.push(message)).ok).toBe(
    true,
  );
  expect(warnings).toEqual(hints.map((hint) => expect.stringContaining(hint)));
});
