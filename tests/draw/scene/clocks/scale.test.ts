import { expect, it } from 'vitest';
import { figureSvg } from '../../../../src/media/picture-file.ts';
import { runText } from '../../../support/gallery-run.ts';

it('the scale of errors is the same at every moment of a run, though what processes allow for grows', () => {
  const run = runText('drift-skew duration=10s\nset bound=5000\n@0s drift S1 ppm=3000');
  const scaleAt = (at: number) => figureSvg(run, at, { figure: 'clocks' }).match(/<text[^>]*>−?\d+ ms<\/text>/g);
  expect(scaleAt(1_000_000)?.length).toBeGreaterThan(1);
  expect(scaleAt(1_000_000)).toEqual(scaleAt(9_000_000));
});
