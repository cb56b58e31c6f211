/** Faults that name one copy of a message or one timer, and timers that wait. */
import { describe, expect, it } from 'vitest';
import { advance, amend } from '../../../src/core/sim/engine/simulation.ts';
import { printed } from '../../laws/run.ts';
import { open, problemsIn, run } from '../../sandbox/run-code.ts';

const CODE = `---
export default {
  start(state, node) {
    if (node.id !== 'S1') return
    node.send('S2', { type: 'Hello' })
    node.after(100, 'ring', 'a')
    node.after(200, 'ring', 'b')
  },
  on: { Hello(state, node) { node.step('hello') }, read() {} },
  timers: { ring(state, node, data) { node.step(data ?? 'unset') } },
}`;
const textOf = (...lines: string[]) =>
  ['custom processes=2 clients=1 duration=1s', 'network delay=10ms', ...lines, CODE].join('\n');

/** `name@ms` of each step. */
async function steps(...lines: string[]) {
  const { trace } = await run(textOf(...lines));
  const events = Array.from({ length: trace.length }, (_, id) => trace.event(id));
  return events.flatMap((event) => (event.kind === 'step' ? [`${event.name}@${event.at / 1000}`] : [])).join(' ');
}

describe('copy', () => {
  it('delays one copy of a duplicated message', async () => {
    expect(await steps('@0s duplicate S1-S2.1', '@0s delay S1-S2.1 by=140ms copy=2')).toBe(
      'hello@10 a@100 hello@150 b@200',
    );
  });

  it('drops one copy of a duplicated message', async () => {
    expect(await steps('@0s duplicate S1-S2.1', '@0s drop S1-S2.1 copy=1')).toBe('hello@10 a@100 b@200');
  });
});

describe('trigger', () => {
  it('lets the nth timer of a name run out', async () => {
    expect(await steps('@50ms trigger S1 timer=ring nth=2')).toBe('hello@10 b@50 a@100');
  });

  it('is moot where there are fewer timers', async () => {
    expect(await steps('@50ms trigger S1 timer=ring nth=3')).toBe('hello@10 a@100 b@200');
  });

  it('names the timeout of a client, and of clients only', async () => {
    expect(await problemsIn(textOf('@1ms trigger C1 timer=requestTimeout'))).toEqual([]);
    expect(await problemsIn(textOf('@1ms trigger S1 timer=requestTimeout'))).toHaveLength(1);
  });
});

describe('snooze', () => {
  it('keeps timers waiting until the last such fault ends, while messages arrive', async () => {
    expect(await steps('@0s..300ms snooze S1', '@0s..400ms snooze S2', '@50ms..500ms snooze S1')).toBe(
      'hello@10 a@500 b@500',
    );
  });

  it('leaves trigger at work', async () => {
    expect(await steps('@0s snooze S1', '@600ms trigger S1 timer=ring')).toBe('hello@10 a@600');
  });

  it('gives the same run when it is added by an edit', async () => {
    const edited = textOf('@150ms..300ms snooze S1');
    const amended = amend(await run(textOf('@900ms snooze S2')), (await open(edited)).scenario);
    expect(printed(advance(amended, 1_000_000))).toBe(printed(await run(edited)));
  });

  it('is excluded where time is bounded', async () => {
    expect(await problemsIn(textOf('model timing=synchronous', '@0s snooze S1'))).toEqual([
      expect.stringContaining('excludes snooze'),
    ]);
  });
});
