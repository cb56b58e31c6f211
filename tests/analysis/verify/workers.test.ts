/** Workers share each level of a search. The answer does not depend on how many there are. */
import { describe, expect, it } from 'vitest';
import { coverageOf } from '../../../src/analysis/verify/coverage.ts';
import type { Limits } from '../../../src/analysis/verify/search.ts';
import { type Helper, helperFor, searchAll } from '../../../src/analysis/verify/together.ts';
import { open } from '../../sandbox/run-code.ts';

const LIMITS: Limits = { timeouts: 0, crashes: 0, duplicates: 0, losses: 0, depth: 100, states: 5_000_000 };
const HOST = { timeLeft: () => 1, wait: () => new Promise<undefined>(() => {}), onProgress: () => {} };

let copies = 0;

/** Each worker gets code of its own, as in a thread: it does not know what the claims have read in the others. */
async function taskOf(text: string, limits: Partial<Limits>) {
  const opened = await open(text.includes('\n---\n') ? `${text}\n// copy ${copies++}` : text);
  return { ...opened, claim: undefined, limits: { ...LIMITS, ...limits } };
}

async function search(text: string, limits: Partial<Limits>, workers: number) {
  const task = await taskOf(text, limits);
  const helpers: Helper[] = [];
  let helped = 0;
  while (helpers.length + 1 < workers) {
    const expand = helperFor(await taskOf(text, limits));
    helpers.push(async (order) => {
      const part = expand(structuredClone(order));
      helped += part.transitions;
      return structuredClone(part);
    });
  }
  const outcome = await searchAll(task, helpers, HOST);
  const { transitions, ...progress } = outcome.search.progress;
  const coverage = coverageOf({ task, withoutTime: [] }, outcome);
  return { answer: { ...progress, ...coverage, faults: outcome.found?.shown.faults }, share: helped / transitions };
}

/** Everybody greets everybody: 4,096 states, of which only the last is an end. */
const greeting = (claims: string) => `custom processes=4
---
export default {
  state: { heard: 0, from: [false, false, false, false] },
  start(state, node) { node.broadcast({ type: 'Hello' }) },
  on: {
    Hello(state, node, { from }) {
      state.from[node.all.indexOf(from)] = true
      if (++state.heard === 3 && node.id < 'S3') node.step('done')
    },
  },
  ${claims}
}`;

describe('several workers', () => {
  it.each([
    ['Raft', 'raft processes=3 clients=0', { timeouts: 2 }, undefined],
    ['a broken Raft', 'raft processes=3 clients=1\n@0s C1 write x=a\nbreak leader-drops-entries', { timeouts: 2 }, 9],
    [
      'a broken Paxos',
      'consensus processes=P1,P2,A1,A2 clients=2\n@0s C1 write x=a\n@0s C2 write x=b\nbreak minority-quorum',
      {},
      12,
    ],
    [
      'a claim that first reads a field deep in the search',
      greeting('always: { Claim: ({ S1, S2, S3 }) => S1.heard < 3 || S2.heard < 2 || !S3.from[3] }'),
      {},
      6,
    ],
    [
      'claims that first read the history deep in the search',
      greeting(`always: {
        Done: ({ S1, S2 }, run) => S1.heard + S2.heard < 6 || run.steps.filter((step) => step.name === 'done').length === 2,
        Sent: ({ S3, S4 }, run) => S3.heard + S4.heard < 6 || run.sent === 12,
      }`),
      {},
      undefined,
    ],
    ['a claim about the end', greeting('atEnd: { Claim: ({ S1 }) => S1.heard === 3 }'), { atEnd: true }, undefined],
  ])('come to the same answer as one: %s', async (_, text, limits, steps) => {
    const [alone, shared] = [await search(text, limits, 1), await search(text, limits, 3)];
    expect(alone.answer).toMatchObject(steps === undefined ? { complete: true } : { complete: false, depth: steps });
    expect(shared.answer).toEqual(alone.answer);
    expect(shared.share).toBeGreaterThan(0.4);
  });

  it('stop at the same state as one under a low limit', async () => {
    const limited = (workers: number) => search('raft processes=3 clients=0', { timeouts: 3, states: 9_000 }, workers);
    expect((await limited(4)).answer).toEqual((await limited(1)).answer);
  });

  it('get about equal shares', async () => {
    const { share } = await search('raft processes=3 clients=1\n@0s C1 write x=a', { timeouts: 2, depth: 10 }, 2);
    expect(share).toBeCloseTo(0.5, 1);
  });
});
