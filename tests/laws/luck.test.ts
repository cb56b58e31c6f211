/** A run that is called lucky could have gone wrong: a search from it finds the damage. */
import { describe, expect, it } from 'vitest';
import { firstHitOf, triesOf } from '../../src/analysis/explore/search.ts';
import { aimedSpace } from '../../src/analysis/explore/space.ts';
import { safetyClaimsOf, targetNamed } from '../../src/analysis/explore/target.ts';
import { shownSetting } from '../../src/app/player/controls/shown-setting.ts';
import { normalEdit } from '../../src/core/scenario/normal.ts';
import { printText } from '../../src/core/scenario/text/print.ts';
import { runToEnd } from '../../src/core/sim/engine/simulation.ts';
import { topicFiles } from '../../src/protocols/topics.ts';
import { galleryScenario } from '../../src/story/origin.ts';
import { toldOutcome } from '../../src/story/outcome/account.ts';
import { outcomeOf } from '../../src/story/outcome/outcome.ts';
import { counter } from '../support/counter.ts';
import { galleryRun } from '../support/gallery-run.ts';
import { protocols } from '../support/tested-protocols.ts';

const checked = counter();
const TRIES = 400;

/** The topic's first run with each value of its settings, and the other gallery runs as they are. */
function runsOf(protocol) {
  const all = protocol.gallery.map((one) => ({
    base: galleryScenario(one, protocol),
    run: galleryRun(`${protocol.id}/${one.path}`),
  }));
  const opening = all[protocol.gallery.findIndex(({ path }) => path === topicFiles.get(protocol.id)?.scene)] ?? all[0];
  const first = opening.base;
  const settings = (protocol.controls?.(first).settings ?? []).flatMap((setting) => {
    const shown = shownSetting({ scenario: first, protocol }, setting);
    if (shown === undefined || shown.kind === 'runs') return [];
    const values = shown.kind === 'slider' ? [shown.range.from, shown.range.to] : [...shown.choices.keys()];
    return values.flatMap((value) => normalEdit(first, shown.set(value)(first), protocol).value ?? []);
  });
  const changed = settings.map((base) => ({ base, run: runToEnd(base, protocol) }));
  return [opening, ...changed, ...all.filter((one) => one !== opening)];
}

describe.each(protocols)('the risks of $id', (protocol) => {
  it('make a run without damage lucky, and are real', () => {
    const seen = new Set();
    for (const { base, run } of runsOf(protocol)) {
      const { risk, result } = toldOutcome(run) ?? {};
      const kind = risk?.text.toString().replace(/[\d.]+/g, '');
      if (risk === undefined || seen.has(kind)) continue;
      const text = printText(base, protocol);
      expect(String(risk.text), text).toMatch(/^[A-Za-z].{15,150}\.$/);
      const targets = risk.damage ? [targetNamed(protocol, risk.damage)] : safetyClaimsOf(protocol);
      expect(outcomeOf(run).result, text).not.toBe('fine');
      if (result !== 'fine' || outcomeOf(run).doubt !== 'lucky') continue;
      seen.add(kind);
      checked.add('searches');
      expect(String(outcomeOf(run).brief), text).toContain(String(risk.text));
      const search = { base, protocol, targets, space: aimedSpace(base, protocol), shard: { index: 0, count: 1 } };
      expect(firstHitOf(triesOf(search), 0, TRIES), `${risk.text}\n${text}`).toBeDefined();
    }
  });
});

checked.atLeast({ searches: 1 });
