import { expect, it } from 'vitest';
import { followScan } from '../../../src/core/model/trace/scan.ts';
import { runText } from '../../support/gallery-run.ts';

it('a scan reads each event once, keeps its result while it is behind, and begins anew where the past differs', () => {
  const [one, other] = [runText('raft seed=1').trace, runText('raft seed=2').trace];
  let reads = 0;
  const follow = followScan(() => {
    let count = 0;
    const read = () => {
      reads += 1;
      count += 1;
    };
    return { read, result: () => count };
  });
  expect(follow(one, 100, () => true)).toEqual({ result: 100, isBehind: false });
  expect(follow(one, 600, () => false)).toEqual({ result: 100, isBehind: true });
  expect(follow(one, 600, () => true)).toEqual({ result: 600, isBehind: false });
  expect(reads).toBe(600);
  expect(follow(one, 50, () => true).result).toBe(50);
  follow(other, 50, () => true);
  expect(reads).toBe(700);
});
