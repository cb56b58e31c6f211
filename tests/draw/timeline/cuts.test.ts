import { expect, it } from 'vitest';
import { layoutRows } from '../../../src/draw/timeline/axes/rows.ts';
import { timeScale, xOf } from '../../../src/draw/timeline/axes/scale.ts';
import { drawCuts } from '../../../src/draw/timeline/causality/cuts.ts';
import { figureSvg } from '../../../src/media/picture-file.ts';
import { edited, galleryRun } from '../../support/gallery-run.ts';

const KINDS = { ink: 'cut', 'role-leading': 'forward', fault: 'backward' };

function drawn({ trace, protocol, reached }, until = Infinity) {
  const scale = timeScale({ from: 0, to: reached }, 800);
  const { shapes } = drawCuts({ trace, spec: protocol.cut, rows: layoutRows(3, 3, 300), scale, reached, until });
  const strokes = shapes.filter(({ stroke }) => stroke);
  const uprights = [...(strokes.at(-1)?.path ?? '').matchAll(/([\d.]+) [\d.]+V/g)].map(([, x]) => Number(x));
  return {
    kinds: strokes.map(({ stroke }) => KINDS[stroke]),
    uprights,
    xAt: (ms) => Math.round(xOf(scale, ms * 1000)),
  };
}

function svgOf(run) {
  return figureSvg(run, run.reached, { figure: 'timeline', standsAlone: false });
}

it('a cut crosses each lane at its step, and only what has happened is drawn', () => {
  const { kinds, uprights, xAt } = drawn(galleryRun('snapshot/money-in-transit'));
  expect(kinds).toEqual(['forward', 'cut']);
  expect(uprights).toEqual([20, 60, 90].map(xAt));
  expect(drawn(galleryRun('snapshot/money-in-transit'), 70_000)).toMatchObject({
    kinds: ['cut'],
    uprights: [20, 60].map(xAt),
  });
});

it('a message from the future into the past is told apart', () => {
  expect(drawn(galleryRun('snapshot/not-fifo')).kinds).toEqual(['backward', 'cut']);
});

it('each snapshot has a cut of its own', () => {
  const { kinds } = drawn(edited('snapshot/two-initiators', ['@30ms', '@75ms']));
  expect(kinds.filter((kind) => kind === 'cut')).toHaveLength(2);
});

it('an exported timeline has the cut and the marks', () => {
  const svg = svgOf(galleryRun('snapshot/money-in-transit'));
  expect(svg).toMatch(/stroke-dasharray="7 5".*>records \$80</s);
  expect(svg).toMatch(/stroke-dasharray="7 5".*>\$20 in transit</s);
});

it('marks of one moment are joined, and the transport’s steps of the same name have none', () => {
  expect(svgOf(galleryRun('broadcast/causal'))).toMatch(/>holds Yes!<.*>delivers Lunch\? · Yes!</s);
  expect(svgOf(edited('broadcast/causal', ['delay=30ms', 'delay=30ms transport=reliable']))).not.toContain('undefined');
});
