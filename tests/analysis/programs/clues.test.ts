import { describe, expect, it } from 'vitest';
import { focusOf } from '../../../src/story/moments/focus.ts';
import { tell } from './commands.ts';
import { inProcess } from './in-process.ts';

const COUNTER = '-w g-counter --node-count 3 --rate 20 --time-limit 4 --nemesis partition';
const LOG = '-w kafka --node-count 2 --concurrency 2n --time-limit 20 --rate 1000';

describe('the tape of a wrong counter', () => {
  it('shows the stale answer beside what seq-kv holds, and not the harmless partition', async () => {
    const { all, history, judgement, titles } = tell(await inProcess('variants', 'staleCounter'), COUNTER);
    const sum = history.reduce((total, { value }) => total + value, 0);
    expect(all[0].text).toContain(
      `seq-kv answers ${history[judgement.operations[0]].result}, although it holds ${sum}.`,
    );
    expect(titles).toEqual(['Stale answer', 'Failed']);
  });

  it.each([
    ['variants', 'pushingCounter', /the link is cut.* Nothing more from n\d reaches n\d/],
    ['variants', 'cachingCounter', /sets key "sum" of lin-kv to \d+\. n\d does not read that key again/],
    ['variants', 'carelessCounter', /refuses the cas of key "sum", and n\d confirms the add anyway/],
    ['g-counter-wrong', 'start', /writes \d+ over \d+ without a cas/],
  ])('shows the cause in %s %s', async (file, name, cause) => {
    expect(
      tell(await inProcess(file, name), COUNTER)
        .all.map(({ text }) => text)
        .join('\n'),
    ).toMatch(cause);
  });
});

describe('the tape of a wrong log', () => {
  it.each([1, 2, 3, 4])(
    'shows the poll’s answer, one log, and where the skipped message is (seed %d)',
    async (seed) => {
      const { all, judgement, simulation, trace } = tell(
        await inProcess('variants', 'logWithHoles'),
        `${LOG} --hard --seed ${seed}`,
      );
      const harm = all.find(({ weight }) => weight === 'harm');
      expect(harm.text).toContain(`poll log ${judgement.log} → [[`);
      expect(harm.text).toMatch(/has not (reached|finished)/);
      const marked = focusOf(simulation, harm).messages.filter(({ weight }) => weight === 'key');
      expect(marked.map(({ send }) => trace.word(send))).toEqual(['poll_ok']);
    },
  );

  it('says that the nodes never talk', async () => {
    expect(tell(await inProcess('kafka-wrong'), LOG).clues).toMatchObject([
      [expect.any(Number), { title: 'No messages' }],
    ]);
  });
});
