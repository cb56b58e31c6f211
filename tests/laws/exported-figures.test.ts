import { describe, expect, it } from 'vitest';
import { atOnce } from '../../src/core/base/at-once.ts';
import { illustrator } from '../../src/media/illustrator.ts';
import { DECK } from '../../src/media/slide-layout.ts';
import { pictureIds } from '../../src/story/figure-titles.ts';
import { galleryRun } from '../support/gallery-run.ts';
import { printed } from '../support/svg.ts';
import { labProtocols } from '../support/tested-protocols.ts';

describe.each(labProtocols)('$id', (protocol) => {
  it('has a slide of its own for each figure', () => {
    const run = galleryRun(`${protocol.id}/${protocol.gallery[0].path}`);
    const figures = pictureIds(protocol);
    const slides = figures.map((figure) => {
      const draw = atOnce(illustrator(run, { figure, theme: 'light' }, DECK.picture));
      return [0, run.reached].map((at) => printed(draw({ at, hidesFuture: true }))).join();
    });
    expect(figures.filter((_, index) => /NaN|Infinity|undefined|(?:width|height)="-/.test(slides[index]))).toEqual([]);
    expect(new Set(slides).size).toBe(figures.length);
  });
});

it.each([
  ['raft/pacelc', 'reads', /read index, linearizable;.* median 87.ms;.* answered 36\/36/],
  ['raft/pacelc', 'reads', /^The median read takes 87.ms with read index, .* and 4\d.ms with a leader lease/],
  ['isolation/side-by-side', 'levels', /snapshot isolation;[^.]*Anomaly write skew.*two-phase locking;[^.]*deadlock/],
  ['isolation/write-skew', 'cycle', /^Write skew/],
  ['vector/by-hand', 'vectors', /^Each is larger somewhere/],
  ['vector/five-processes', 'size', /carries 20 bytes/],
  ['lamport/by-hand', 'order', /1 Process A, 1 Process C, 2 Process A/],
  ['tcp-connection/half-open', 'states', /^Client is in .* by way of CLOSED, SYN-SENT/],
  ['quorum/too-small', 'history', /^Not linearizable: Bob reads/],
])('the slide of %s says what its figure “%s” shows', (path, figure, words) => {
  const run = galleryRun(path);
  expect(atOnce(illustrator(run, { figure, theme: 'light' }, DECK.picture))({ at: run.reached }).words).toMatch(words);
});
