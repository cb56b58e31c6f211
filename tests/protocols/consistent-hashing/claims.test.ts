/** The claims in random storms, and the published numbers. To hunt: `LIGHTCONE_RUNS=3000`. */

import { describe, expect, it } from 'vitest';
import { worldAt } from '../../../src/core/sim/engine/simulation.ts';
import { drawWithin } from '../../../src/core/sim/randomness.ts';
import { HASHES, movesOf, ownerAmong, SIZE } from '../../../src/protocols/consistent-hashing/algorithm/placement.ts';
import { server } from '../../../src/protocols/consistent-hashing/algorithm/server.ts';
import { statesIn } from '../../../src/protocols/toolkit.ts';
import { galleryOf, runText } from '../../support/gallery-run.ts';
import { runCount } from '../../support/run-count.ts';
import { brokenClaims, events, stepsBy } from '../../support/run-queries.ts';

const RUNS = runCount(15);
const { run, edited } = galleryOf('consistent-hashing');
const serversUpTo = (length: number) => Array.from({ length }, (_, index) => `S${index + 1}`);

/** Changes and busy clients on a bad network until 1 s, then calm. */
function storm(seed: number, more = '') {
  const pick = (name: string, low: number, high: number) => drawWithin(seed, name, [low, high]);
  const servers = serversUpTo(pick('n', 2, 5));
  const oneOf = (name: string, list: readonly string[]) => list[pick(name, 0, list.length - 1)];
  const lines = Array.from({ length: 5 }, (_, index) => {
    const from = pick(`from/${index}`, 0, 850);
    const fault = `${oneOf(`kind/${index}`, ['crash', 'crash', 'isolate', 'pause'])} ${oneOf(`who/${index}`, [...servers, 'M1', 'C1'])}`;
    const order = `${oneOf(`order/${index}`, ['add', 'remove'])}${oneOf(`server/${index}`, servers)}`;
    return `@${from}ms..${from + pick(`for/${index}`, 1, 150)}ms ${fault}\n@${pick(`at/${index}`, 1, 800)}ms trigger M1 timer=${order}`;
  });
  return [
    `consistent-hashing processes=M1,${servers} clients=2 seed=${seed} duration=3s`,
    `set placement=${oneOf('rule', ['ring', 'mod'])} virtualNodes=${pick('virtual', 1, 8)} spares=${pick('spares', 0, 2)}`,
    `set resendEvery=${pick('resend', 10, 80)}ms requestTimeout=40ms maxTries=${pick('tries', 2, 6)}`,
    '@0s..1s degrade *-* loss=20% duplicate=20% delay=1..50ms',
    '@0s..1s every=70ms C1 write fox',
    '@0s..1s every=170ms C1 write z',
    '@0s..1s every=130ms C2 write fox',
    '@0s..1s every=110ms C2 read fox',
    '@2.9s C2 read z',
    ...lines,
    more,
  ].join('\n');
}

it('loses nothing in a storm, and then serves every hash once', { timeout: 0 }, () => {
  for (let seed = 1; seed <= RUNS; seed += 1) {
    const text = storm(seed);
    const simulation = runText(text);
    expect(brokenClaims(simulation), text).toEqual([]);
    const servers = statesIn(server, worldAt(simulation, simulation.reached));
    const served = servers.flatMap(({ hashes }) => hashes).sort((a, b) => a - b);
    expect(served.join(), text).toBe(HASHES.join());
    expect(simulation.trace.operations.at(-1)?.status, text).toBe('ok');
  }
});

it('the storms catch a server that serves while moving', () => {
  const found = [1, 2, 3, 4].flatMap((seed) => brokenClaims(runText(storm(seed, 'break serve-while-moving'))));
  expect(found).toContain('one-owner');
});

describe.each([2, 3, 4, 9])('one more server beside %i', (n) => {
  const change = { epoch: 1, before: serversUpTo(n), after: serversUpTo(n + 1) };

  it('moves n/(n+1) of the hashes with hash mod n', () => {
    expect(movesOf({ rule: 'mod', virtualNodes: 1, seed: 1 }, change)).toHaveLength((SIZE * n) / (n + 1));
  });

  it('moves 1/(n+1) of them on average on the ring, all to the new server', () => {
    const moves = Array.from({ length: 400 }, (_, seed) => movesOf({ rule: 'ring', virtualNodes: 2, seed }, change));
    expect(Math.abs((moves.flat().length / 400 / SIZE) * (n + 1) - 1)).toBeLessThan(0.1);
    expect(new Set(moves.flat().map(({ to }) => to))).toEqual(new Set([`S${n + 1}`]));
  });
});

it('virtual nodes bring the largest share near to the mean', () => {
  const largest = (virtualNodes: number) => {
    const shares = Array.from({ length: 50 }, (_, seed) => {
      const owners = HASHES.map(ownerAmong({ rule: 'ring', virtualNodes, seed }, serversUpTo(4)));
      return Math.max(...serversUpTo(4).map((id) => owners.filter((owner) => owner === id).length)) / SIZE;
    });
    return shares.reduce((sum, share) => sum + share) / shares.length;
  };
  // The longest of four random arcs is (1 + 1/2 + 1/3 + 1/4) / 4 on average.
  expect(largest(1)).toBeCloseTo(25 / 48, 1);
  expect(largest(16)).toBeLessThan(0.35);
});

describe('the gallery', () => {
  it.each([
    ['add-a-server', 3, 4],
    ['hash-mod-n', 9, 24],
  ])('%s moves %i keys in %i messages', (path, keys, messages) => {
    expect(stepsBy(run(path), 'take').flatMap(({ detail }) => detail.keys)).toHaveLength(keys);
    expect(events(run(path), 'send')).toHaveLength(messages);
  });

  it('reads the new value, unless the old owner serves while moving', () => {
    const results = ['write-during-a-move', 'serve-while-moving'].map((path) => run(path).trace.operations[1]?.result);
    expect(results).toEqual(['new', 'old']);
    expect(brokenClaims(run('serve-while-moving'))).toEqual(['one-owner', 'nothing-lost']);
  });

  it('does not apply a write again when its retry reaches the new owner', () => {
    const simulation = edited('write-during-a-move', ['@60ms C1', '@45ms drop S2-C1.1\n@10ms C1']);
    expect(stepsBy(simulation, 'write').map(({ process }) => process)).toEqual(['S2']);
    expect(simulation.trace.operations.map(({ status }) => status)).toEqual(['ok', 'ok']);
  });

  it('finds a key whose old owner was removed and switched off', () => {
    const simulation = edited(
      'write-during-a-move',
      ['addS4', 'removeS2\n@250ms crash S2'],
      ['@60ms C1 write fox=new', ''],
    );
    expect(simulation.trace.operations[0]?.result).toBe('old');
  });
});
