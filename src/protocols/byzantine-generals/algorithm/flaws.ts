/** Rules that can be left out, each with the claims it breaks and the run that shows it. */
import { defineFlaws } from '../../../core/sim/define.ts';

export const flaws = defineFlaws([
  {
    id: 'three-of-three',
    title: 'Promise agreement to three generals',
    rule: 'Without signatures, agreement needs more than three generals for each traitor.',
    source: 'Lamport, Shostak, Pease 1982, §2',
    breaks: ['agreement', 'validity'],
  },
  {
    id: 'trust-the-commander',
    title: 'Trust the commander',
    rule: 'Before anybody decides, the lieutenants tell each other what they were told, in one round for each traitor.',
    source: 'Lamport, Shostak, Pease 1982, §3, OM(m) step 2',
    breaks: ['agreement'],
  },
  {
    id: 'accept-unsigned',
    title: 'Do not check signatures',
    rule: 'A signed order counts only if every general on its path has signed this very order.',
    source: 'Lamport, Shostak, Pease 1982, §4, A4',
    breaks: ['agreement', 'validity'],
  },
]);
