/** Where a run breaks a claim the search does not say that it holds, and its answer says what it has not tried. */
import { describe, expect, it } from 'vitest';
import { broken, run } from '../../sandbox/run-code.ts';
import { sample, verify } from './run-verify.ts';

const module = (head: string, code: string) => `${head}\n---\nexport default {\n${code}\n}`;

describe('what a run breaks, the search finds', () => {
  it.each([
    ['client-retry', { losses: 1 }],
    ['fifo-loss', { losses: 1 }],
    ['fifo-loss', { crashes: 1 }],
    ['timers-with-data', {}],
    ['send-to-self', {}],
    ['big-numbers', {}],
    ['key-order', {}],
    ['in-flight-at-crash', { crashes: 1 }],
    ['trigger', { timeouts: 2, crashes: 1 }],
  ])('in %s with %j', async (name, limits) => {
    const [inRun = ''] = broken(await run(sample(name)));
    const { violated, shows } = await verify(sample(name), limits);
    expect(violated).toBe(inRun.split(':')[0]);
    expect(shows).toEqual([expect.stringContaining(`${violated}:`)]);
  });

  it.each([
    ['fifo-loss', {}],
    ['in-flight-at-crash', {}],
    ['trigger', { timeouts: 1, crashes: 1 }],
    ['client-retry', { timeouts: 0 }],
  ])('but not in %s with only %j', async (name, limits) => {
    expect(await verify(sample(name), limits)).toMatchObject({ complete: true, violated: undefined });
  });

  it('where a sender on a reliable link crashes before its message has arrived', async () => {
    const text = module(
      'custom processes=2\nnetwork transport=reliable',
      `state: { lives: 0, got: [] }, durable: ['lives', 'got'],
      start(state, node) { if (node.id === 'S1') node.send('S2', { type: 'M', life: ++state.lives }) },
      on: { M(state, node, m) { state.got.push(m.life) } },
      always: { 'No gap': (nodes) => nodes.S2.got[0] !== 2 },`,
    );
    expect((await verify(text, { crashes: 1 })).shows).toHaveLength(1);
  });

  it('where a timer of 0 ms must run out late', async () => {
    const text = module(
      'custom processes=2',
      `state: { log: '' },
      start(state, node) { if (node.id === 'S1') node.send('S2', { type: 'M' }); else node.after(0, 't') },
      on: { M(state) { state.log += 'm' } }, timers: { t(state) { state.log += 't' } },
      always: { 'The timer is first': (nodes) => nodes.S2.log !== 'm' },`,
    );
    expect((await verify(text)).shown).toContain('@0s hold\n@1ms deliver S1-S2.1');
  });

  it('where a claim about a protocol of the lab names one of processes that are alike', async () => {
    const about = (id: string) =>
      module(
        'consensus processes=P1,A1,A2,A3 clients=1\n@0s C1 write x=a',
        `always: { 'It does not promise alone'(_, run) {
          return run.steps.filter((step) => step.name === 'promise').map((step) => step.process).join() !== '${id}' } },`,
      );
    for (const id of ['A1', 'A2', 'A3']) expect((await verify(about(id), { timeouts: 0 })).shows).toHaveLength(1);
  });

  it('where a claim needs a timer that the page does not offer', async () => {
    const claim = "always: { Kept: (_, run) => run.steps.every((step) => step.name !== 'expire') }";
    expect((await verify(module('fencing processes=K1,S1,R1', claim))).shown).toContain('timer=ttl');
  });

  it.each(['sequential', 'eventual'])('where clients are promised %s consistency', async (model) => {
    const text = (read: string) =>
      module(
        'custom processes=1 clients=1\n@0s C1 write x=a\n@1s C1 read x',
        `state: { x: null }, consistency: '${model}',
        on: { write(state, node, m) { state.x = m.value; node.reply(m, { ok: true }) },
          read(state, node, m) { node.reply(m, { value: ${read} }) } },`,
      );
    expect((await verify(text('null'))).violated).toBe(model);
    expect(await verify(text('state.x'))).toMatchObject({ complete: true, checked: expect.arrayContaining([model]) });
  });

  it('or it refuses, where a claim reads times by copying steps', async () => {
    const text = module(
      'custom processes=1',
      "start(state, node) { node.step('s') }, always: { Early: (_, run) => run.steps.every((step) => ({ ...step }).at !== 5) },",
    );
    await expect(verify(text)).rejects.toThrow(/reads the time/);
  });
});

describe('claims about the end', () => {
  const spread = (resend: string) =>
    module(
      'custom processes=2\n@5ms trigger S1 timer=go',
      `state: { has: false, isAcked: false },
      timers: { go(state, node) { state.has = true; node.send('S2', { type: 'M' }); ${resend} },
        again(state, node) { if (!state.isAcked) node.send('S2', { type: 'M' }) } },
      on: { M(state, node, m) { state.has = true; node.reply(m, { type: 'Ack' }) }, Ack(state) { state.isAcked = true } },
      atEnd: { 'All have it': (nodes) => Object.values(nodes).every((state) => state.has) },`,
    );

  it('are not checked unasked, and the answer says so', async () => {
    const answer = await verify(sample('only-at-end'));
    expect(answer).toMatchObject({ complete: true, hasOwnClaim: false, checked: ['The code runs without errors'] });
    expect(answer.leftAside).toMatch(/No claim of the scenario was checked.*--at-end.*all are done/);
    expect((await verify(sample('only-at-end'), { atEnd: true })).violated).toBe('all are done');
  });

  it('wait for trigger lines, and break where a loss is not made good', async () => {
    expect(await verify(spread(''), { atEnd: true })).toMatchObject({ complete: true, hasOwnClaim: true });
    expect((await verify(spread(''), { atEnd: true, losses: 1 })).shows).toEqual([
      expect.stringContaining('All have it'),
    ]);
  });

  it('are asked where a timer only sets itself again, and not where the budget ends a resend', async () => {
    const answer = await verify(spread("node.every(50, 'again')"), { atEnd: true, losses: 2, timeouts: 2 });
    expect(answer).toMatchObject({ complete: true, checked: expect.arrayContaining(['All have it']) });
  });

  it('leave the search incomplete where no run comes to rest', async () => {
    const answer = await verify(spread(''), { atEnd: true, timeouts: 0 });
    expect(answer).toMatchObject({ complete: false, violated: undefined, checked: ['The code runs without errors'] });
    expect(answer.leftAside).toContain('no state was reached in which nothing more can happen');
  });
});

describe('the answer', () => {
  it('names the budget, liveness claims, and claims that these options do not promise', async () => {
    const text = 'raft processes=2 clients=1\n@0s..1s every=100ms C1 read x\nset reads=any-follower';
    const { checked, leftAside } = await verify(text, { timeouts: 1, operations: 1 });
    expect(checked).toContain('election-safety');
    expect(checked).not.toContain('linearizable');
    for (const part of ['“linearizable” was not checked', 'leader-elected', 'The seed decides'])
      expect(leftAside).toContain(part);
    expect(leftAside).toContain('Not tried: more than 1 timeout, any crash, any duplicate, more than 1 operation.');
  });

  it('names the claims that were not chosen, and a search that stopped early', async () => {
    const { checked, leftAside, complete } = await verify('raft processes=2 clients=0', { depth: 2 }, 'log-matching');
    expect([checked, complete]).toEqual([['log-matching'], false]);
    expect(leftAside).toMatch(/another claim was chosen: “election-safety”.*runs of more than 2 steps/);
  });

  it('has the warnings about the code', async () => {
    const text = module('custom processes=1', 'state: { n: 0 }, start: (state) => ({ ...state, n: 1 }),');
    expect((await verify(text)).warnings).toEqual([
      expect.stringMatching(/^line 4: what a handler returns is ignored/),
    ]);
  });
});
