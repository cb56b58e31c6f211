/** A wrong algorithm never looks right: each offered mistake shows its harm, and each claim can fail. */
import { describe, expect, it } from 'vitest';
import { galleryRun } from '../support/gallery-run.ts';
import { objectionTo, offeredMistakes, unbrokenClaims } from '../support/mistakes.ts';
import { protocols } from '../support/tested-protocols.ts';

describe.each(protocols)('$id', (protocol) => {
  it('has for each offered mistake a run in which the original rule does better', async () => {
    const judged = (await offeredMistakes(protocol)).map(({ line, kept }) => [line, objectionTo(kept, protocol)]);
    expect(judged.filter(([, objection]) => objection)).toEqual([]);
  });

  it('has for each claim a run in which it breaks', async () => {
    const gallery = protocol.gallery.map(({ path }) => galleryRun(`${protocol.id}/${path}`));
    expect(await unbrokenClaims(protocol, gallery)).toEqual([]);
  });
});
