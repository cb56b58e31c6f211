import { describe, expect, it } from 'vitest';
import { outcomeOf } from '../../../src/story/outcome/outcome.ts';
import { galleryRun, runText } from '../../support/gallery-run.ts';
import { steps } from '../../support/run-queries.ts';
import { grants, writes } from './lease-run.ts';

describe('a forged token', () => {
  it('is accepted, and shuts out the honest holder', () => {
    const run = galleryRun('fencing/forged-token');
    expect(writes(run, 3_200_000)).toEqual(['S1 133 taken']);
    expect(steps(run, 'read').at(-1)?.detail).toMatchObject({ client: 'S2', accepted: false });
  });

  it('is not used while the lease is valid', () => {
    expect(steps(runText('fencing duration=3s\nbreak forge-token'), 'forge')).toEqual([]);
  });
});

describe('a late write that nothing checks', () => {
  const outcomeWith = (lines: string) =>
    outcomeOf(runText(`lease seed=3 duration=5s\n@1.3s..3.2s pause S1\nbreak no-check-at-store\n${lines}`));

  it('does no harm if both holders set the same value', () => {
    expect(outcomeWith('set update=idempotent')).toMatchObject({ result: 'fine' });
  });

  it.each(['set update=increment', 'set update=idempotent\nrule value-to-set "token"'])(
    'does harm with %j',
    (lines) => {
      expect(outcomeWith(lines)).toMatchObject({ result: 'broken' });
    },
  );
});

describe('expiry that the clients judge', () => {
  const runWith = (lines: string) =>
    runText(
      `lease duration=4s\nnetwork delay=10ms\nset expiry=clients\nset S1 retry=200ms\nset S2 retry=205ms\n${lines}`,
    );

  it('lets one of two simultaneous swaps win, and renewals keep the lease', () => {
    const run = runWith('');
    expect(grants(run)).toEqual(['S1 1']);
    expect(steps(run, 'deny')).toHaveLength(1);
  });

  it('makes a newcomer wait a whole lease, however old the record is', () => {
    const run = runWith('@500ms crash S1\n@500ms..2s crash S2');
    expect(steps(run, 'expire')).toEqual([]);
    expect(grants(run, 3_200_000)).toEqual(['S2 2']);
  });

  it('does not depend on the store’s clock', () => {
    const times = (lines: string) => steps(runWith(`@500ms crash S1\n${lines}`), 'grant').map(({ at }) => at);
    expect(times('@0s drift K1 ppm=500000')).toEqual(times(''));
  });

  it('hands a released lease on without waiting', () => {
    expect(grants(runWith('set hold=200ms'), 0, 1_000_000)).toHaveLength(2);
  });

  it('is refused with a replicated store', () => {
    expect(() => runText('lease processes=K1,K2,K3,S1,R1\nset expiry=clients')).toThrow('single store');
  });
});

describe('a client’s own time to live', () => {
  const OWN = 'lease duration=8s\nset S1 ttl=4s\nset S2 retry=500ms';

  it('lets another client, which judges by a shorter one, take a lease that is still trusted', () => {
    const run = runText(`${OWN}\nset expiry=clients`);
    expect(grants(run)).toEqual(['S1 1', 'S2 2']);
    expect(run.matches.map(({ situation }) => situation)).toContain('lost-lease-trusted');
    expect(run.verdicts.filter(({ holds }) => holds === false)).toEqual([]);
    expect(outcomeOf(run)).toMatchObject({ result: 'allowed' });
  });

  it('keeps the promise if the other client waits for the holder’s length', () => {
    const run = runText(
      `${OWN}\nset expiry=clients\nrule S2 may-take-over "holder = none or unchangedFor > holderTtl"`,
    );
    expect(grants(run)).toEqual(['S1 1']);
    expect(run.verdicts.find(({ claim }) => claim === 'one-believer').holds).toBe(true);
  });

  it('is safe there if the client renews often enough', () => {
    expect(grants(runText(`${OWN}\nset expiry=clients\nset S1 renewEvery=400ms`))).toEqual(['S1 1']);
  });

  it.each([
    ['one store', '', 4_000_000],
    ['a store that restarts', '\n@1.2s..1.3s crash K1', 4_000_000],
    ['a group of stores', '', 4_000_000, ' processes=K1,K2,K3,S1,S2,R1'],
  ])('is how long %s keeps its lease', (_, faults, length, cast = '') => {
    const run = runText(`lease duration=9s${cast}\nset S1 ttl=4s\nset S2 retry=1s\n@1.1s isolate S1${faults}`);
    const [first, second] = steps(run, 'grant');
    expect([first.detail, second.detail]).toMatchObject([
      { client: 'S1', ttl: length },
      { client: 'S2', ttl: 1_000_000 },
    ]);
    expect(second.at - first.at).toBeGreaterThan(length);
    expect(run.verdicts.filter(({ holds }) => holds === false)).toEqual([]);
  });
});
