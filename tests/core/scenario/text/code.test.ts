/** Code at the end of a scenario: in text, in JSON, in links. The code itself is not read here. */
import { describe, expect, it } from 'vitest';
import type { Scenario } from '../../../../src/core/model/scenario.ts';
import { toJson } from '../../../../src/core/scenario/json/to-json.ts';
import { encodeLink, fitsInLink } from '../../../../src/core/scenario/link/link.ts';
import { bringsCode } from '../../../../src/core/scenario/link/link-kind.ts';
import { decodeLink } from '../../../../src/core/scenario/link/read-link.ts';
import { printText } from '../../../../src/core/scenario/text/print.ts';
import { parseText } from '../../../../src/core/scenario/text/text.ts';
import { parseScenario } from '../../../../src/core/scenario/text-or-json.ts';
import type { Catalog } from '../../../../src/core/sim/protocol.ts';
import { fakeProtocol } from '../../../support/fake-protocol.ts';

const CODE = "// ~ # ; _ % ---\nexport default {\n\n  state: { name: 'é 🙂' },\n}";
const TEXT = `raft seed=3\n@1s..2s pause S1\n---\n${CODE}`;
const catalog: Catalog = (id) => (id === 'raft' ? fakeProtocol : undefined);

function parsed(text: string): Scenario {
  const scenario = parseScenario(text, catalog);
  if (!scenario.ok) throw new Error(JSON.stringify(scenario.error));
  return scenario.value;
}

describe('code in a scenario', () => {
  it('is what follows the first line ---, to the letter', () => {
    expect(parsed(TEXT).code).toEqual({ text: CODE, line: 4 });
    expect(parsed(`${TEXT}\n---\n1`).code?.text).toBe(`${CODE}\n---\n1`);
  });

  it('begins where the text has it, comments and blank lines counted', () => {
    expect(parsed(`# a run\n\n${TEXT.replaceAll('\n', '\r\n')}\r\n\r\n`).code).toEqual({ text: CODE, line: 6 });
  });

  it('comes back from text, JSON and link as it was', () => {
    const scenario = parsed(TEXT);
    expect(printText(scenario, fakeProtocol)).toBe(TEXT);
    expect(parsed(JSON.stringify(toJson(scenario, fakeProtocol)))).toEqual(scenario);
    const link = encodeLink(scenario, fakeProtocol, { at: 1_500_000 });
    expect(link).toMatch(/^#v1\/[!-~]*~t=1500$/);
    expect(decodeLink(link, catalog)).toEqual({ ok: true, value: { scenario, view: { at: 1_500_000 } } });
  });

  it('is packed: what repeats costs a link next to nothing', () => {
    const code = Array.from({ length: 1000 }, (_, index) => `// line ${index % 10}: the same again`).join('\n');
    expect(fitsInLink(encodeLink(parsed(`raft\n---\n${code}`), fakeProtocol))).toBe(true);
  });

  it('packs to the same characters everywhere', () => {
    expect(encodeLink(parsed('raft\n---\nexport default { state: { term: 0 } }'), fakeProtocol)).toMatchInlineSnapshot(
      `"#v1/raft;---;S60oyC8qUUhJTUsszSlRqFYoLkksSbUCMkpSi3KtFAwUahVqAQ"`,
    );
  });

  it.each([
    ['raft\n---\n', 'is empty'],
    [`raft\n---\n${'x'.repeat(64 * 1024 + 1)}`, 'is longer than 64 KiB'],
    ['custom\nset a=1', 'its code follows below a line ---'],
  ])('says what is wrong', (text, message) => {
    const result = parseText(text, catalog);
    expect(result.ok ? '' : result.error[0]?.message).toContain(message);
  });

  it('that is damaged in a link is said to be, and the scenario stays readable', () => {
    const link = encodeLink(parsed(TEXT), fakeProtocol);
    const opened = decodeLink(`${link.slice(0, -9)}.`, catalog);
    expect(opened.ok ? '' : opened.error.problems[0]?.message).toContain('the link is damaged');
    expect(opened.ok ? '' : opened.error.text).toContain('@1s..2s pause S1');
  });

  it.each([
    [true, TEXT],
    [true, '#v1/raft;---;S60'],
    [true, '#v1/raft%0A---%0Aexport'],
    [true, '#v1/raft;_%2D--;x'],
    [true, '#/compare/v1%2Fraft%3B---%3BS60/v1%2Fraft'],
    [true, '{"version":1,"protocol":"raft","code" : "x"}'],
    [false, 'raft\ntitle "---"'],
    [false, '#v1/raft;title_%22---%22'],
  ])('is seen before it is read (%s): %s', (brings, text) => {
    expect(bringsCode(text)).toBe(brings);
  });
});
