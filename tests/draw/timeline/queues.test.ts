import { expect, it } from 'vitest';
import { atOnce } from '../../../src/core/base/at-once.ts';
import { worldAt } from '../../../src/core/sim/engine/simulation.ts';
import { queueAreas } from '../../../src/draw/timeline/lanes/queues.ts';
import { sentencesIn } from '../../../src/story/moments/moments.ts';
import { runText } from '../../support/gallery-run.ts';

const run = runText(`raft duration=2s
model queue=8
set S1 electionTimeout=100ms
@300ms slow S1 by=40ms
@600ms..650ms pause S1
@1s..1.5s crash S1`);

it('draws an area as high as the queue is long', () => {
  const rows = { ordered: [{ lane: 0, y: 8, edge: 0, height: 16 }] };
  const window = { from: 400_000, to: 2_000_000 };
  const [area] = atOnce(queueAreas({ ...run, rows, window, scale: { origin: 0, rate: 1 } }));
  for (let at = window.from + 10; at < window.to; at += 17_000)
    expect(8 - area.findLast(({ x }) => x <= at).y).toBe(worldAt(run, at).processes[0].queued);
});

it('tells the fault, the growing queue and the first overflow, once each', () => {
  const texts = atOnce(sentencesIn(run, 0, run.reached)).map(({ text }) => text);
  for (const words of ['S1 now takes 40 ms longer', 'now has 5 in its queue', 'the queue of S1 is full'])
    expect(texts.filter((text) => text.includes(words))).toHaveLength(1);
});
