import { expect, it } from 'vitest';
import { changedPictures } from '../../scripts/changed-pictures.ts';

const pictures = ['a', 'b'].map((name) => ({ name, key: `${name} light`, svg: '<rect/>' }));

it('shows only the changed pictures, before and after', () => {
  const saved = new Map(Object.entries({ 'a light': '<rect/>', 'b light': '<circle/>' }));
  expect(changedPictures(saved, pictures)).toMatchObject({
    report: ['b light', '1 of 2 saved pictures changed.'],
    beforeAndAfter: [
      { name: 'before: b', svg: '<circle/>' },
      { name: 'after: b', svg: '<rect/>' },
    ],
  });
});

it('does not count pictures that were saved with other options as unchanged', () => {
  const { report } = changedPictures(new Map([['a dark', '<rect/>']]), pictures);
  expect(report).toEqual(['0 of 0 saved pictures changed.', expect.stringContaining('2 pictures were not saved')]);
});
