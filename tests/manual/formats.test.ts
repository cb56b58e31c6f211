/** Another program can compute what the manual describes. These follow its words, and share no code with the lab. */
import { expect, it } from 'vitest';
import { simulate } from '../../src/node/api/index.ts';
import { examplesIn } from './examples.ts';

function fnv1a(ascii: string): string {
  let hash = 0xcbf29ce484222325n;
  for (const byte of Buffer.from(ascii)) hash = BigInt.asUintN(64, (hash ^ BigInt(byte)) * 0x100000001b3n);
  return hash.toString(16).padStart(16, '0');
}

function sortedKeys(_key: string, value: unknown): unknown {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
  return Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)));
}

it('the hash of a trace', async () => {
  const { events, hash } = await simulate(
    'raft duration=1s\nnetwork loss=10%\n@500ms C1 write x="é😀"\n@700ms crash S1',
  );
  const escaped = (character: string) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
  expect(fnv1a(JSON.stringify(events, sortedKeys).replace(/[\u007f-\uffff]/g, escaped))).toBe(hash);
});

it('the seal of a link', () => {
  const links = examplesIn('link').map(({ text }) => /check=(\w+);(.*)~/.exec(text));
  const [, checksum, encoded] = links.find((match) => match !== null) ?? expect.unreachable();
  expect(fnv1a(encoded).slice(-6)).toBe(checksum);
});
