/** The tries of a topic's first run and the famous failures each ask a question, whose answer cannot be told beforehand. */
import { describe, expect, it } from 'vitest';
import { triedScenario } from '../../src/app/tools/guide/tries.ts';
import { atOnce } from '../../src/core/base/at-once.ts';
import { runToEnd } from '../../src/core/sim/engine/simulation.ts';
import { catalog } from '../../src/protocols/catalog.ts';
import { topicFiles } from '../../src/protocols/topics.ts';
import { isYes, questionOfTry } from '../../src/story/guess.ts';
import { momentOfInstant } from '../../src/story/moments/moment.ts';
import { ourFailures } from '../../src/teach/lesson/our-failures.ts';
import { failureTexts, runWithCode } from '../support/failure-runs.ts';
import { isPublished, isTested, protocols } from '../support/tested-protocols.ts';

const keys = [];

function expectSoundQuestion(run, question, place) {
  expect(question, 'it needs "ask", "yes" and "decided" (docs/dev/runs-and-topics.md)').toBeDefined();
  const { ask, decidedAt } = question;
  expect(ask).toMatch(/^[A-Z].{10,88}\?$/);
  expect(ask, 'ask about what happens, in the words of the topic').not.toMatch(/\bclaims?\b/i);
  expect(isYes(run, question), `the condition of "${ask}" can be read`).toBeDefined();
  const isTold = decidedAt === run.reached || atOnce(momentOfInstant(run, decidedAt)) !== undefined;
  expect(isTold, `a moment decides "${ask}"`).toBe(true);
  keys.push({ ask, place, isYes: isYes(run, question) });
}

const topics = protocols.filter((protocol) => isPublished(protocol) && topicFiles.has(protocol.id));

describe.each(topics)('the first run of $id', (protocol) => {
  const first = protocol.gallery.find(({ path }) => path === topicFiles.get(protocol.id).scene) ?? protocol.gallery[0];
  it('asks a question with each try', () => {
    for (const [index, one] of first.tries.entries()) {
      const run = runToEnd(triedScenario(first, one, catalog).value, protocol);
      expectSoundQuestion(run, questionOfTry(one), index === 0 ? 'first try' : 'later try');
    }
  });
});

it.each(ourFailures.filter(({ topic }) => isTested(topic)))('the failure $id asks a question', async (failure) => {
  expectSoundQuestion(await runWithCode(failureTexts(failure.id)[0]), failure.guess, 'failure');
  expect(failure.guess.decidedAt).toBeGreaterThan(failure.at);
});

describe.runIf(process.env.LIGHTCONE_ONLY === undefined)('yes is right about as often as no', () => {
  it.each([
    ['in all', () => true],
    ['for the first try of a topic', ({ place }) => place === 'first try'],
    ['for the later tries', ({ place }) => place === 'later try'],
    ['for the famous failures', ({ place }) => place === 'failure'],
    ['where the question says "still"', ({ ask }) => /\bstill\b/.test(ask)],
  ])('%s', (_, counts) => {
    const some = keys.filter(counts);
    const share = some.filter((one) => one.isYes).length / some.length;
    expect(share).toBeGreaterThanOrEqual(0.35);
    expect(share).toBeLessThanOrEqual(0.65);
  });
});
