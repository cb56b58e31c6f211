/** Every try of the gallery is an edit that works, and keeps its promise. */
import { describe, expect, it } from 'vitest';
import { applyChange, isApplied, reversed } from '../../src/app/tools/guide/change.ts';
import { findFirstDifference } from '../../src/app/tools/guide/first-difference.ts';
import { galleryTries, triedScenario } from '../../src/app/tools/guide/tries.ts';
import { atOnce } from '../../src/core/base/at-once.ts';
import { normalEdit } from '../../src/core/scenario/normal.ts';
import { runToEnd } from '../../src/core/sim/engine/simulation.ts';
import { catalog } from '../../src/protocols/catalog.ts';
import { galleryRun } from '../support/gallery-run.ts';
import { protocols } from '../support/tested-protocols.ts';
import { unkeptParts } from '../support/try-promise.ts';

/** Addresses of messages, links, settings, lines of a scenario, and places in the page. */
const SCRIPT = /\w-[A-Z]\w*\.\d|->|@\d|[a-z]{2}=|\btab\b|slider|\b(?:Drag|Click|Press)\b/;

describe.each(protocols)('the tries of $id', (protocol) => {
  it.each(protocol.gallery)('$path: each is a valid edit that can be taken back', (run) => {
    for (const one of run.tries) {
      expect(one.edit, `"${one.words}" has no edit below it`).not.toEqual([]);
      expect(triedScenario(run, one, catalog).error).toBeUndefined();
    }
    const tries = galleryTries(run, catalog);
    expect(tries).toHaveLength(run.tries.length);
    for (const one of tries) {
      const { action, before, after } = one;
      expect(normalEdit(before, after, protocol), action).toEqual({ ok: true, value: after });
      expect([isApplied(before, one), isApplied(after, one)], action).toEqual([false, true]);
      expect(applyChange(after, reversed(one))).toEqual(before);
    }
  });

  it.each(protocol.gallery)('$path: each changes the run and keeps its promise, and a moment shows it', (run) => {
    const before = galleryRun(`${protocol.id}/${run.path}`);
    for (const one of run.tries) {
      const after = runToEnd(triedScenario(run, one, catalog).value, protocol);
      expect(atOnce(findFirstDifference(before, after)), one.words).toBeDefined();
      expect(unkeptParts(one, before, after), one.words).toEqual([]);
    }
  });

  it('say in plain words what they do and what follows', () => {
    for (const { words } of protocol.gallery.flatMap(({ tries }) => tries)) {
      expect(words, 'write "# try: What the button does: what follows."').toMatch(/^[A-Z][^:]{5,70}: .+\.$/);
      expect(words, 'write a try in plain words, without scenario text or places on the page').not.toMatch(SCRIPT);
    }
  });

  it('stand beside claims that the protocol has', () => {
    const known = protocol.monitors.map((monitor) => monitor.id);
    expect(known).toEqual(expect.arrayContaining(protocol.gallery.flatMap(({ claims = [] }) => claims)));
  });
});
