import { expect, it } from 'vitest';
import { contains } from '../../src/core/base/geometry.ts';
import { rulesOf } from '../../src/core/rules/listing.ts';
import { ruleSlides } from '../../src/media/rule-slides.ts';
import { runText } from '../support/gallery-run.ts';
import { protocols } from '../support/tested-protocols.ts';

const wordsOf = (slides) => slides.map(({ picture }) => picture.alt).join(' ');

/** The protocol's defaults, with the option that a section needs. */
function slidesWith(protocol, needs) {
  const options = needs ? { [needs.option]: needs.values === 'positive' ? 1 : needs.values[0] } : {};
  return ruleSlides(
    { protocol, scenario: { flaws: [], workload: [], options, processOptions: {} } },
    'light',
    undefined,
  );
}

it.each(protocols)('puts every rule of $id on a slide, whole, while it is switched on', (protocol) => {
  expect(slidesWith(protocol).length > 0).toBe(protocol.listing !== undefined);
  for (const section of protocol.listing ?? []) {
    const slides = slidesWith(protocol, section.needs);
    for (const { says } of rulesOf({ listing: [section] })) expect(wordsOf(slides)).toContain(says);
    for (const { picture } of slides)
      expect(picture.layers[1].shapes.filter(({ box }) => !contains({ x: 0, y: 0, ...picture }, box))).toEqual([]);
  }
});

it('shows the expressions that the run follows', () => {
  const words = wordsOf(
    ruleSlides(runText('raft duration=1s\nbreak forget-vote\nrule enough-votes "votes>1"'), 'dark', undefined),
  );
  expect(words.match(/Rule changed: \w+/g)).toEqual(['Rule changed: votes', 'Rule changed: false']);
  expect(words).not.toContain('votes > servers');
});

it('leaves out a part that the run has not switched on', () => {
  const words = (text) => wordsOf(ruleSlides(runText(text), 'light', undefined));
  expect(words('raft duration=1s')).not.toContain('pre-vote');
  expect(words('raft duration=1s preVote=true')).toContain('pre-vote');
});
