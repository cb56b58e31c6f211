import { expect, it } from 'vitest';
import { centreOf, contains } from '../../../src/core/base/geometry.ts';
import { PALETTE } from '../../../src/draw/palette.ts';
import { emphasisOf, withEmphasis } from '../../../src/draw/scene/elements/emphasis.ts';
import { arrangeScene, fittedNeeds } from '../../../src/draw/scene/forms.ts';
import { galleryRun } from '../../support/gallery-run.ts';
import { SIZES, sceneOf } from '../../support/scenes.ts';

/** S2 asks for votes behind a partition, and later C1 gets no result. S4 leads the other side. */
const RAFT = 'raft/minority-cannot-commit';

it.each(['scene', 'logs'])(
  'in Raft’s %s a named client stands out, and a leader that stands by is not dimmed',
  (figure) => {
    const input = sceneOf(galleryRun(RAFT), figure).inputAt(3_750_000);
    const emphasis = (id) =>
      emphasisOf(
        input.content.cards.find((card) => card.id === id),
        input,
      );
    expect([emphasis('C1'), emphasis('S4')]).toEqual(['strong', 'plain']);
    for (const other of [{ hidesNotes: true }, { upcoming: [] }])
      expect(input.content.cards.map((card) => emphasisOf(card, { ...input, ...other }))).not.toContain('quiet');
  },
);

it.each([0, 1])('a bystander’s text keeps a contrast of 4.5 in theme %i', (theme) => {
  const channels = (color) => PALETTE[color][theme].match(/\w\w/g).map((hex) => Number.parseInt(hex, 16) / 255);
  const luminance = (rgb) =>
    rgb.reduce((sum, one, index) => sum + [0.2126, 0.7152, 0.0722][index] * ((one + 0.055) / 1.055) ** 2.4, 0.05);
  for (const hue of Object.keys(PALETTE).filter((name) => `${name}-soft` in PALETTE))
    for (const [ground, ink] of [
      [hue, 'surface'],
      [`${hue}-soft`, hue],
      [`${hue}-soft`, 'ink'],
    ]) {
      const [{ opacity }, { fill }] = withEmphasis(
        [
          { kind: 'rect', fill: ground },
          { kind: 'text', fill: ink },
        ],
        'quiet',
      );
      const mixed = channels(ground).map((one, index) => one * opacity + channels('surface')[index] * (1 - opacity));
      const ratio = luminance(mixed) / luminance(channels(fill));
      expect(Math.max(ratio, 1 / ratio), `${ink} on ${ground}`).toBeGreaterThan(4.5);
    }
});

it('a picture that stands alone has larger cards than one of a series', () => {
  const { needs, inputAt, drawer } = sceneOf(galleryRun('lease/store-leader-dies'));
  const input = inputAt(2_118_002);
  const alone = { ...input, standsAlone: true };
  expect(fittedNeeds(needs, input)).toBe(needs);
  expect(arrangeScene(fittedNeeds(needs, alone), SIZES.laptop)(alone).scale).toBeGreaterThan(
    1.3 * drawer(SIZES.laptop)(input).scale,
  );
});

it.each([SIZES.laptop, SIZES.phone])('Raft’s logs stand below each other, aligned by index, at $width px', (size) => {
  const { inputAt, drawer } = sceneOf(galleryRun(RAFT), 'scene');
  const { cards, labels } = drawer(size)(inputAt(3_750_000));
  const entriesOf = (lane) =>
    labels
      .filter((one) => /=/.test(one.text) && contains(cards[lane].rows.at(-1).box, one.box))
      .map((one) => [one.text.slice(0, 3), centreOf(one.box).x]);
  expect(
    entriesOf(3)
      .slice(-4)
      .map(([words]) => words),
  ).toEqual(['x=5', 'y=5', 'y=6', 'y=7']);
  expect(entriesOf(0)).toEqual(entriesOf(3).slice(0, -2));
  expect(centreOf(labels.find(({ text }) => text === '12').box).x).toBeCloseTo(entriesOf(3).at(-1)[1]);
});
