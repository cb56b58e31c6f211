import { describe, expect, it } from 'vitest';
import { atOnce } from '../../src/core/base/at-once.ts';
import { compare } from '../../src/core/model/trace/causality.ts';
import { illustrator } from '../../src/media/illustrator.ts';
import { DECK } from '../../src/media/slide-layout.ts';
import { lamport } from '../../src/protocols/lamport/index.ts';
import { isLess } from '../../src/protocols/vector/algorithm/clock.ts';
import { vector } from '../../src/protocols/vector/index.ts';
import { compareEvents } from '../../src/views/inspector/compare-words.ts';
import { runText } from '../support/gallery-run.ts';
import { offeredLines } from '../support/offered-lines.ts';
import { brokenClaims, steps } from '../support/run-queries.ts';
import { printed } from '../support/svg.ts';

const talk = (id: string, line: string) =>
  runText(`${id} seed=4 duration=2s\n@1s..1.1s crash S2\n@1101ms trigger S2 timer=local\n${line}`);
const oneMessage = (id: string, line: string) =>
  runText(`${id} duration=1s\nset chatter=false\n@100ms trigger S1 timer=toS2\n${line}`);
const picture = (run) =>
  printed(atOnce(illustrator(run, { figure: 'timeline', theme: 'light' }, DECK.picture))({ at: run.reached }));

describe.each([lamport, vector])('the usual mistakes of $id', (protocol) => {
  it.each(offeredLines(protocol))('%s breaks a claim', (line) => {
    expect(brokenClaims(talk(protocol.id, line))).not.toEqual([]);
  });
});

describe('a changed clock', () => {
  it.each([
    ['lamport', 'rule on-local "clock + 5"'],
    ['lamport', 'rule on-receive "clock + received + 1"'],
    ['lamport', 'rule sent-stamp "clock + 1"\nrule on-receive "max(clock + 1, received)"'],
    ['vector', 'rule on-send "clock + 2 * unit"'],
  ])('breaks nothing if it is safe: %s, %s', (id, line) => {
    expect(brokenClaims(talk(id, line))).toEqual([]);
  });

  it.each([...offeredLines(vector), 'rule on-local "clock - unit"', 'rule on-send "[3, -2]"'])(
    'is judged as by all pairs of vectors: %s',
    (line) => {
      const run = talk('vector', line);
      const all = steps(run, 'stamp');
      const misleads = (a, b) => isLess(a.detail.value, b.detail.value) && compare(run.trace, a.id, b.id) !== 'before';
      const first = all.find((b, place) => all.slice(0, place).some((a) => misleads(a, b) || misleads(b, a)));
      expect(run.verdicts.find(({ claim }) => claim === 'less-is-before').events.at(-1)).toBe(first?.id);
    },
  );

  it.each([
    ['lamport', 'received + 76', '>77<'],
    ['lamport', 'received + 1', '>2<'],
    ['vector', '[7]', '[7 0 0]'],
  ])('is drawn with its own stamps, without the original formula: %s, %s', (id, text, stamp) => {
    const drawn = picture(oneMessage(id, `rule on-receive "${text}"`));
    expect(drawn).toContain(stamp);
    expect(drawn).not.toMatch(/max\(|0 \+ 1/);
  });

  it('has its vectors compared truly in the inspector', () => {
    const why = (run) => compareEvents(run.trace, ...steps(run, 'stamp').map(({ id }) => id), true).why;
    expect(why(oneMessage('vector', 'rule on-receive "clock + unit"'))).toContain('do not show this');
    expect(why(oneMessage('vector', 'rule on-receive "received + unit"'))).toContain('Every component is <');
  });
});
