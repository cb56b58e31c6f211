import { expect, it } from 'vitest';
import { drawCell } from '../../../src/draw/scene/logs/cell.ts';

it.each([
  ['term ', 'term 2'],
  ['mandato ', 'm2'],
])('an entry shows the number after "%s", however long that word is', (prefix, below) => {
  const box = { x: 0, y: 0, width: 58, height: 40 };
  const shapes = drawCell({ text: 'x=1', subscript: '2', hue: 'epoch-2' }, box, { prefix });
  expect(shapes.flatMap((shape) => (shape.kind === 'text' ? shape.text : []))).toEqual(['x=1', below]);
});
