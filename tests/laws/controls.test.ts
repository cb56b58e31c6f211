/** What a control can set, the text can say: whatever hands did to a run, a reload brings the same run back. */
import * as fc from 'fast-check';
import { describe, it } from 'vitest';
import { toJson } from '../../src/core/scenario/json/to-json.ts';
import { encodeLink, fitsInLink } from '../../src/core/scenario/link/link.ts';
import { decodeLink } from '../../src/core/scenario/link/read-link.ts';
import { printText } from '../../src/core/scenario/text/print.ts';
import { parseText } from '../../src/core/scenario/text/text.ts';
import { parseScenario } from '../../src/core/scenario/text-or-json.ts';
import { catalog } from '../../src/protocols/catalog.ts';
import { createSession } from '../../src/store/session/session.ts';
import { controlArbitrary } from '../support/control-arbitrary.ts';
import { counter } from '../support/counter.ts';
import { expectSameRun } from '../support/expect-same.ts';
import { labProtocols } from '../support/tested-protocols.ts';

const checked = counter();

describe.each(labProtocols)('a run of $id, whatever was done to it by hand,', (protocol) => {
  const parsed = parseText(`${protocol.id} duration=200ms`, catalog);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.error));
  const first = parsed.value;

  it('comes back from text, JSON and link', async () => {
    await fc.assert(
      fc.property(fc.array(controlArbitrary(protocol, first), { minLength: 1, maxLength: 12 }), (edits) => {
        const session = createSession(first, protocol);
        for (const edit of edits) session.edit(edit, 'edit');
        const { scenario } = session.getState().simulation;
        checked.add('edits', session.getState().past.length);
        const link = encodeLink(scenario, protocol);
        const forms = [
          parseText(printText(scenario, protocol), catalog),
          parseScenario(JSON.stringify(toJson(scenario, protocol)), catalog),
          ...(fitsInLink(link) ? [decodeLink(link, catalog)] : []),
        ];
        for (const form of forms) {
          if (!form.ok) throw new Error(JSON.stringify(form.error));
          const again = 'scenario' in form.value ? form.value.scenario : form.value;
          expectSameRun(again, scenario);
        }
      }),
      { numRuns: 15 },
    );
  });
});

checked.atLeast({ edits: 100 });
