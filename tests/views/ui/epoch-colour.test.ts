import { describe, expect, it } from 'vitest';
import { epochClass } from '../../../src/views/ui/epoch-colour.ts';

describe('the colour of an epoch', () => {
  it('depends on its value alone and comes round again', () => {
    const numbers = [0, 1, 6, 7, 17, -1].map((epoch) => /epoch(\d)/.exec(epochClass(epoch))?.[1]);
    expect(numbers).toEqual(['0', '1', '6', '1', '5', '1']);
  });
});
