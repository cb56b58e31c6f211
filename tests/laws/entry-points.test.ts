/**
 * No mangled text throws, hangs or is refused without a word, and what is understood comes back and runs.
 * To hunt for more: `LIGHTCONE_INPUTS=1000000 npx vitest run tests/laws/entry-points.test.ts`, from input `LIGHTCONE_FIRST` on.
 */
import { createContext, runInContext } from 'node:vm';
import { describe, expect, it } from 'vitest';
import { entryPoints } from '../support/entry-points.ts';
import { mutated } from '../support/mutate.ts';

const INPUTS = Number(process.env.LIGHTCONE_INPUTS ?? 2_500);
const FIRST = Number(process.env.LIGHTCONE_FIRST ?? 0);
const EACH = Math.ceil(INPUTS / entryPoints.length);
const MAX_SHOWN = 20;
/** In a long hunt every input is read, and one in so many that are understood runs as well. */
const RUN_EVERY = INPUTS > 10_000 ? 10 : 1;

/** An input takes milliseconds, so only a hang meets this. */
const DEADLINE_MS = 30_000;
const context = createContext();

/** Vitest's own timeout cannot stop a loop that never yields. */
function withDeadline(work: () => unknown, timeout = DEADLINE_MS) {
  return runInContext('work()', Object.assign(context, { work }), { timeout });
}

it('an endless loop meets the deadline', () => {
  expect(() =>
    withDeadline(() => {
      for (;;);
    }, 10),
  ).toThrow('timed out');
});

describe('mangled input', () => {
  it.each(entryPoints)('is understood or refused with a sentence: $name', { timeout: 0 }, ({ name, texts, enter }) => {
    const wrong = new Map<string, string>();
    let understood = 0;
    let slowest = { ms: 0, input: -1 };
    for (let input = FIRST; input < FIRST + EACH && wrong.size < MAX_SHOWN; input += 1) {
      const text = mutated(texts, input);
      const start = performance.now();
      try {
        if (withDeadline(() => enter(text, input % RUN_EVERY === 0))) understood += 1;
      } catch (error) {
        const sentence =
          error instanceof Error ? (error.stack ?? error.message).split('\n').slice(0, 3).join(' ') : `${error}`;
        if (!wrong.has(sentence)) wrong.set(sentence, `input ${input}: ${JSON.stringify(text.slice(0, 600))}`);
      }
      const ms = performance.now() - start;
      if (ms > slowest.ms) slowest = { ms, input };
    }
    if (process.env.LIGHTCONE_INPUTS !== undefined)
      console.log(
        `${name}: ${EACH} inputs, ${understood} understood, slowest ${slowest.ms.toFixed(0)} ms (input ${slowest.input})`,
      );
    expect([...wrong].map(([sentence, text]) => `${sentence}\n${text}`)).toEqual([]);
    expect(understood, 'inputs that were understood').toBeGreaterThan(0);
  });
});
