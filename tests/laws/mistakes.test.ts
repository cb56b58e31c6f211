/** A wrong algorithm never looks right: each offered mistake shows its harm, and each claim can fail. */
import { describe, expect, it } from 'vitest';
import { counter } from '../support/counter.ts';
import { galleryRun } from '../support/gallery-run.ts';
import { objectionTo, offeredMistakes, unbrokenClaims } from '../support/mistakes.ts';
import { isPublished, protocols } from '../support/tested-protocols.ts';

const checked = counter();

describe.each(protocols)('$id', (protocol) => {
  it('has for each offered mistake a run in which the original rule does better', async () => {
    const judged = (await offeredMistakes(protocol)).map(({ line, kept }) => [line, objectionTo(kept, protocol)]);
    checked.add('mistakes', judged.length);
    const advice = `add runs to ${protocol.id}.mistakes: npm run -s mistakes -- ${protocol.id} --search 2`;
    expect(
      judged.filter(([, objection]) => objection),
      advice,
    ).toEqual([]);
  });

  it.runIf(isPublished(protocol))('has for each claim a run in which it breaks', async () => {
    const gallery = protocol.gallery.map(({ path }) => galleryRun(`${protocol.id}/${path}`));
    const advice = 'add a flaw or an offered mistake that breaks these claims, and its run (docs/dev/rules.md)';
    expect(await unbrokenClaims(protocol, gallery), advice).toEqual([]);
  });
});

checked.atLeast({ mistakes: 60 });
