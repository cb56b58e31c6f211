/** Every role makes a sentence, and belongs to the kinds of process that take it. */
import { describe, expect, it } from 'vitest';
import { counter } from '../support/counter.ts';
import { galleryRun } from '../support/gallery-run.ts';
import { protocols } from '../support/tested-protocols.ts';

const checked = counter();
const RUNS = 3;
const VERB = /^[a-z]+s\b/;
const BROKEN = /^is (?:[a-z]+[^su ]s\b|accepted|promised|decided|.*,)/;

describe.each(protocols)('$id', (protocol) => {
  it('says each role with one verb', () => {
    expect(protocol.roles.filter(({ says }) => !VERB.test(says) || BROKEN.test(says))).toEqual([]);
  });

  it('offers each process the roles that it takes, and none that only other kinds take', () => {
    const taken = new Map();
    const members = new Map();
    for (const { path } of protocol.gallery.slice(0, RUNS)) {
      const { trace, scenario } = galleryRun(`${protocol.id}/${path}`);
      for (const { name, process, detail } of trace.landmarks(0, trace.length).map((id) => trace.event(id))) {
        if (name !== 'role') continue;
        const machine = scenario.clients.includes(process) ? 'client' : protocol.machineOf(process);
        taken.set(machine, (taken.get(machine) ?? new Set()).add(detail.role));
        if (machine !== 'client') members.set(machine, process);
      }
    }
    const seen = [...taken.values()].flatMap((roles) => [...roles]);
    for (const [machine, process] of members) {
      checked.add('kinds');
      const offered = protocol.rolesOf(process);
      expect(offered, process).toEqual(expect.arrayContaining([...taken.get(machine)]));
      const own = [...taken.get(machine), ...Object.keys(machine.states ?? {})];
      const foreign = offered.filter((role) => seen.includes(role) && !own.includes(role));
      expect(foreign, process).toEqual([]);
    }
  });
});

checked.atLeast({ kinds: 3 });
