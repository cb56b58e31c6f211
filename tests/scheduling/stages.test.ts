import { expect, it, vi } from 'vitest';
import { schedule } from '../../src/scheduling/scheduler.ts';
import { scheduleStages } from '../../src/scheduling/stages.ts';

it('lets other work pass once a stage has lowered its priority', async () => {
  vi.stubGlobal('requestAnimationFrame', (frame) => setTimeout(() => frame(performance.now())));
  const order: string[] = [];
  function* stages(deliver) {
    deliver('places');
    yield;
    deliver('detail');
  }
  function* other() {
    yield;
    order.push('moments');
  }
  const onStage = (stage) => {
    order.push(stage);
    return 'idle';
  };
  const staged = scheduleStages(stages, onStage, { priority: 'high', signal: new AbortController().signal });
  await Promise.all([staged, schedule(other())]);
  expect(order).toEqual(['places', 'moments', 'detail']);
  vi.unstubAllGlobals();
});
