/** The lab built in each language: the same traces, and no English left in what counts as translated. */
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { importIn } from '../../scripts/contents.ts';
import { collect } from '../../scripts/languages/collect.ts';
import { languageCodes } from '../../scripts/languages/folders.ts';
import * as english from '../support/translated-runs.ts';

const FILE = join(import.meta.dirname, '../support/translated-runs.ts');

describe.each(languageCodes())('the lab in %s', async (code) => {
  const lab = await importIn<typeof english>(FILE, code);
  const ids = collect(code).translated.flatMap((subject) => /^protocol:(.*)/.exec(subject)?.[1] ?? []);

  it('knows what it has in English only', () => {
    expect(english.isEnglishOnly('protocol:skeleton')).toBe(false);
    expect(lab.isEnglishOnly('protocol:skeleton')).toBe(true);
    expect(ids.filter((id) => lab.isEnglishOnly(`protocol:${id}`))).toEqual([]);
  });

  it.each(ids)('%s has the same traces as in English', async (id) => {
    const [ours, theirs] = [await english.runsOf(id), await lab.runsOf(id)];
    const recorded = (runs: typeof ours) =>
      runs.map(({ path, reports, events }) => JSON.stringify([path, reports, events]));
    expect(recorded(theirs)).toEqual(recorded(ours));
    const place = Math.max(
      0,
      ours.findLastIndex(({ isBroken }) => isBroken),
    );
    expect(theirs[place]?.trace() === ours[place]?.trace()).toBe(true);
  });

  it.each(['raft', 'vector'])('gives a student the same %s homework as in English', async (id) => {
    expect(await lab.studentsQuestions(id)).toEqual(await english.studentsQuestions(id));
  });

  it.each(ids)('%s stops at the same moments as in English', async (id) => {
    const stopsOf = async (one: typeof lab) => (await one.runsOf(id)).map(({ path, stops }) => `${path} ${stops()}`);
    expect(await stopsOf(lab)).toEqual(await stopsOf(english));
  });

  // In Chinese an English word stands out, so this finds a text that never got into a file of texts.
  it.runIf(code === 'zh').each(ids)('%s says nothing in English but the names in its scenarios', async (id) => {
    // Not words: `max(a, b)`, and values that grow by appending the letters a, b and c.
    const wordsIn = (text: string) => text.match(/\b(?!max\(|[abc]+\b)[A-Z]?[a-z]{3,}\b/g) ?? [];
    const left = (await lab.runsOf(id)).flatMap(({ text, words }) => {
      const names = new Set(wordsIn(text.replace(/^title .*$/m, '')));
      return words().filter((said) => wordsIn(said).some((word) => !names.has(word)));
    });
    expect([...new Set(left)]).toEqual([]);
  });
});
