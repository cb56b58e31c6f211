/** Fingers only shorten routes, and stabilization repeats. */
import { say } from '#say';
import { reasonTable, statesIn, type Tolerance } from '../../toolkit.ts';
import { onlySuccessor } from '../algorithm/lookup.ts';
import type { messages, steps } from '../algorithm/messages.ts';
import { node } from '../algorithm/node.ts';

export const tolerance: Tolerance = {
  despite: ['no-successor-list', 'trust-fingers'],
  reasons: reasonTable<typeof messages, typeof steps>((when) => [
    when({ timer: 'stabilize' }).tolerated(
      'Stabilization only checks a node’s successor and one finger, so it can run at any time.',
    ),
    when({ on: ['silence', 'wipe'] })
      .and(({ process, hit, steps, later }) => {
        const answers = later('found').filter(({ detail }) => detail.purpose === 'client');
        const used = answers.flatMap(({ detail }) => [detail.owner, detail.origin, ...detail.path]);
        const asked = steps('forward').map(({ detail }) => detail.to);
        const losesOne = hit('Lookup').some(({ payload }) => payload.purpose === 'client');
        return answers.length > 0 && !losesOne && ![...used, ...asked].includes(process);
      })
      .ifHarmless('A lookup needs only the nodes on its route, and {process} is not among them.'),
    {
      provided: ({ fault, world }) =>
        fault.kind !== 'crash' && statesIn(node, world).every((one) => onlySuccessor(one)),
    },
    when({ types: ['Lookup', 'Found'] })
      .and(({ hit }) => hit('Lookup', 'Found').every(({ payload }) => payload.purpose === 'finger'))
      .ifHarmless(
        ({ hit }) =>
          say`${hit().length === 1 ? say`That lookup only refreshes a finger` : say`Those lookups only refresh fingers`}, and fingers only make routes shorter.`,
      ),
  ]),
};
