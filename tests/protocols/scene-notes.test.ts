/** What the scenes say follows from a state is true of the run. */
import { describe, expect, it } from 'vitest';
import { passingWorld, type Simulation } from '../../src/core/sim/engine/simulation.ts';
import { contentOf } from '../../src/draw/scene/input/content.ts';
import { momentAt } from '../../src/story/moments/moment.ts';
import { galleryRun, runText } from '../support/gallery-run.ts';

const content = (run: Simulation, ms: number) => contentOf(run, passingWorld(run, ms * 1000));
const card = (path: string, ms: number, id: string) => content(galleryRun(path), ms).cards.find((one) => one.id === id);
const sentence = (path: string, ms: number) => momentAt(galleryRun(path), ms * 1000)?.text;
const texts = (row) => (row.kind === 'cells' ? row.cells.map(({ text }) => text).join(' ') : row.text);

it.each([
  ['dvv/one-replica', 1220, 'S1', 'f replaces d, but not e'],
  ['dvv/one-replica', 1220, 'S2', ''],
  ['dvv/two-replicas', 900, 'S2', 'tea and milk are concurrent and stay'],
  ['dvv/no-dot', 700, 'S1', 'loses a, which Client 3 had not read'],
  ['dvv/replica-vectors', 900, 'S2', 'keeps a, which c should replace'],
  ['quorum-membership/heard-by-none', 1900, 'S3', 'alive, but hears that it is declared dead (2 of 3): stops'],
  ['quorum-membership/one-opinion', 1900, 'S3', '1 of 3 vote it dead: no majority'],
  ['quorum-membership/trust-yourself', 2400, 'S3', 'declared dead by 2 of 3, and still works'],
  ['byzantine-generals/three-do-not-decide', 110, 'S1', 'attacks alone: the loyal generals disagree'],
  ['byzantine-generals/three-do-not-decide', 110, 'S2', 'cannot tell who lies: a tie means retreat'],
  ['byzantine-generals/four-with-a-false-lieutenant', 110, 'S2', 'majority: 2 of 3'],
  ['byzantine-generals/three-with-signatures', 110, 'S2', 'rejects a forged order'],
  ['byzantine-generals/two-signed-orders', 110, 'S3', 'two different orders: retreats by default'],
  ['lease/acquire-and-renew', 2500, 'S2', 'denied: may not write'],
  ['lease/pause-outlives-lease', 3215, 'R1', 'a late write overwrites newer ones'],
  ['fencing/figure-8-5', 3100, 'S1', 'has lost the lease, and does not know'],
  ['fencing/figure-8-5', 3215, 'S1', 'was paused until its lease had expired'],
  ['fencing/figure-8-5', 3215, 'R1', '33 < 34: refused'],
  ['lww/last-write-lost', 2600, 'S1', 'x=3 came later, but is lost'],
  ['lww/concurrent', 600, 'S1', 'x=1 is lost: the higher replica wins a tie'],
  ['lww/stamps-of-lamport', 900, 'S1', ''],
  ['smr/operation-reads-local-clock', 600, 'S3', 'same log, but another state'],
  ['smr/replay-reads-clock', 1300, 'S1', 'before the crash: at 0.607 s'],
  ['smr/apply-as-they-come', 260, 'S3', 'another order: another state'],
  ['accidental-corruption/flipped-bit', 1350, 'S1', 'recomputed checksum differs: ignores Server 2'],
  ['accidental-corruption/nonsense', 1350, 'S2', 'impossible'],
  ['accidental-corruption/outvoted', 1350, 'S4', 'outvoted'],
  ['accidental-corruption/trust-the-first-server', 1350, 'S1', '500 ms wrong'],
])('%s at %d ms: the note of %s', (path, ms, id, note) => {
  expect(card(path, ms, id)?.note).toBe(note);
});

describe('dotted version vectors', () => {
  it('shows each value, and the one just replaced, above its dot and its vector', () => {
    expect(card('dvv/one-replica', 1220, 'S1')?.rows.map(texts)).toEqual([
      'd e f',
      'R1 #4 R1 #5 R1 #6',
      '[2 0] [3 0] [4 0]',
    ]);
  });

  it('blames no replica that keeps the rules, whatever is lost', () => {
    const writes = [1, 2, 3, 4, 5].map((client) => `@${client}00ms..3s every=${client}70ms C${client} write x`);
    const run = runText(
      ['dvv clients=5 seed=4 duration=3s', 'network loss=20% duplicate=20%', '@1s..1.5s crash S1', ...writes].join(
        '\n',
      ),
    );
    for (let ms = 0; ms < 3000; ms += 50)
      for (const { note } of content(run, ms).cards) expect(note).not.toMatch(/^loses|, which \S+ should replace/);
  });
});

describe('three generals', () => {
  it('S2 holds the same whether S1 or S3 is the traitor', () => {
    const [lieutenant, commander] = ['three-do-not-decide', 'three-with-a-false-commander'].map((path) =>
      card(`byzantine-generals/${path}`, 110, 'S2'),
    );
    expect(lieutenant?.rows.map(texts)).toEqual(['attack', 'retreat', 'retreat']);
    expect(commander).toEqual(lieutenant);
  });

  it('the sentence names no decision of a traitor', () => {
    expect(sentence('byzantine-generals/three-do-not-decide', 110)).toMatch(/So it retreats\. S1 attacks alone\.$/);
    expect(sentence('byzantine-generals/two-signed-orders', 110)).toBe(
      'S1 lied. S2 holds 2 orders signed by S1, so it retreats. All loyal generals retreat.',
    );
  });
});

it('a holder is not said to stop writing while its write is under way', () => {
  expect(sentence('fencing/figure-8-5', 3200)).toMatch(/write with token 33 is already under way/);
  expect(sentence('fencing/figure-8-5', 3203)).not.toMatch(/stops/);
});
