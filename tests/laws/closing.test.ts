import { describe, expect, it } from 'vitest';
import { present } from '../../src/core/base/assert.ts';
import { atOnce } from '../../src/core/base/at-once.ts';
import { type Box, contains, overlaps, padded } from '../../src/core/base/geometry.ts';
import type { Simulation } from '../../src/core/sim/engine/simulation.ts';
import { closingSlide } from '../../src/draw/closing/closing-slide.ts';
import type { Drawing } from '../../src/draw/drawing.ts';
import { text } from '../../src/draw/shapes.ts';
import { FONTS } from '../../src/draw/text.ts';
import { pictureAt } from '../../src/media/picture-file.ts';
import { DECK } from '../../src/media/slide-layout.ts';
import { runSlides } from '../../src/media/slides.ts';
import { sceneNamed } from '../../src/story/figure-titles.ts';
import { accountOf } from '../../src/story/outcome/account.ts';
import { outcomeOf } from '../../src/story/outcome/outcome.ts';
import { hasGoneWrong, tallyOf } from '../../src/story/outcome/tally.ts';
import { firstBroken } from '../../src/story/standing.ts';
import { tellClosing } from '../../src/tell/tell-closing.ts';
import { counter } from '../support/counter.ts';
import { galleryRun } from '../support/gallery-run.ts';
import { printed } from '../support/svg.ts';
import { labProtocols } from '../support/tested-protocols.ts';

const checked = counter();
const SIZES = [DECK.picture, { width: 980, height: 440 }, { width: 540, height: 280 }, { width: 390, height: 380 }];

const closingOf = (run: Simulation) => atOnce(tellClosing(run, sceneNamed(run.protocol, undefined)));

function textsOf({ layers }: Drawing): readonly { readonly text: string; readonly box: Box }[] {
  return layers.flatMap(({ x, y, shapes }) =>
    shapes.flatMap((one) =>
      one.kind === 'text' ? { text: one.text, box: { ...one.box, x: x + one.box.x, y: y + one.box.y } } : [],
    ),
  );
}

describe.each(labProtocols)('the closing slide of $id', ({ id, gallery }) => {
  const runs = () => [gallery[0], gallery.at(-1)].map((one) => galleryRun(`${id}/${one?.path}`));

  it('keeps its texts in their panels, and clear of each other and of the figure', () => {
    for (const closing of runs().flatMap((run) => closingOf(run) ?? []))
      for (const size of SIZES) {
        // The scenes' laws cover the figure's own texts.
        const figure = (room: typeof size): Drawing => ({
          ...room,
          layers: [{ x: 0, y: 0, scale: 1, shapes: [{ ...FIGURE, box: { x: 0, y: 0, ...room } }] }],
        });
        const slide = present(closingSlide({ ...closing, figure }, size), 'slide');
        const texts = textsOf(slide);
        checked.add('slides');
        const panels = Object.values(slide.panels);
        expect(panels.every((panel) => contains({ x: 0, y: 0, ...size }, panel))).toBe(true);
        expect(texts.filter(({ box }) => !panels.some((panel) => contains(panel, box)))).toEqual([]);
        expect(texts.filter((a) => texts.some((b) => a !== b && overlaps(padded(a.box, -0.5), b.box)))).toEqual([]);
        const { width = 0, height = 0 } = texts.find(({ text }) => text === FIGURE.text)?.box ?? {};
        expect(width * height).toBeGreaterThan(0.35 * size.width * size.height);
      }
  });

  it('tallies what the account and the verdicts say', () => {
    for (const run of runs()) {
      const tally = atOnce(tallyOf(run, present(outcomeOf(run), 'outcome')));
      const counts = tally.flatMap((one) =>
        one.kind === 'work' ? `${one.jobs.filter((mark) => mark === 'good').length} of ${one.jobs.length}` : [],
      );
      const isSpoiled = tally.some((one) => one.kind === 'claim' || one.isHarm);
      const entries = atOnce(accountOf(run)).entries.filter(
        ({ work, status }) =>
          status !== 'done' || !(work.isOngoing ? hasGoneWrong(present(outcomeOf(run), 'outcome')) : isSpoiled),
      );
      checked.add('tallies', counts.length);
      expect(counts.toSorted()).toEqual(entries.map(({ tally }) => `${tally.done} of ${tally.planned}`).toSorted());
      expect(tally[0]?.kind === 'claim').toBe(firstBroken(run) !== undefined);
    }
  });
});

const FIGURE = text('the figure', { x: 0, y: 0 }, FONTS.label, 'ink');

it('has no tick for a transaction whose decision is split', () => {
  const { tally } = closingOf(galleryRun('three-phase-commit/slow-coordinator'));
  expect(tally.filter(({ kind }) => kind === 'work')).toEqual([]);
  expect(tally[0]).toMatchObject({ isHarm: true, value: '1' });
});

it.each(['phi-accrual/forget-intervals', 'retry-storm/no-limit'])('leaves %s its chart of the whole run', (path) => {
  expect(closingOf(galleryRun(path))).toBeUndefined();
});

it('shows the moment at which a claim breaks', () => {
  const run = galleryRun('raft/figure-8-broken');
  expect(closingOf(run)?.at).toBe(present(firstBroken(run), 'broken claim').at);
});

it('shows a stall in the chart, although the game has recovered at the end', () => {
  const run = galleryRun('udp-game/outage-stream');
  const { at, figure } = present(closingOf(run), 'closing');
  expect(at).toBeLessThan(run.reached);
  expect(printed(figure(DECK.picture))).toContain('32 to 58 waited for 31');
});

it('ends a deck, and is a picture file only at the end and on request', () => {
  const run = galleryRun('raft/figure-8-broken');
  const { slides } = atOnce(runSlides(run, { figure: 'scene', theme: 'light' }, DECK, () => undefined));
  expect(slides.filter(({ picture }) => picture?.alt.includes('In the end:'))).toEqual(slides.slice(-1));
  const isClosing = (at: number, hasClosing: boolean) =>
    printed(atOnce(pictureAt(run, at, { hasClosing }))).includes('>In the end<');
  expect([isClosing(run.reached, true), isClosing(run.reached, false), isClosing(run.reached - 1, true)]).toEqual([
    true,
    false,
    false,
  ]);
});

checked.atLeast({ slides: 10, tallies: 6 });
