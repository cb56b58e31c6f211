import { expect, it } from 'vitest';
import { layoutOf, leastHeight } from '../../../src/protocols/chain/layout.ts';

it('each server of the longest chain is as high as a line of words on a phone', () => {
  const servers = Array.from({ length: 13 }, (_, place) => `S${place + 1}`);
  const { boxes } = layoutOf(servers, { width: 370, height: leastHeight(servers.length, 370) });
  for (const { height } of boxes.values()) expect(height).toBeGreaterThan(20);
});
