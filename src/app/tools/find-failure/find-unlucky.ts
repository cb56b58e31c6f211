/** Searches for a run that shows the damage which the open run was lucky to avoid. */

import type { Risk } from '../../../core/sim/protocol/telling.ts';
import { followRoles } from '../../../store/follow-roles.ts';
import { openQuestion } from '../../document/open/open-question.ts';
import { session } from '../../document/session/session.ts';
import { draftForOpenRun, problemOf, questionOf, setDraft, startSearch } from './question.ts';

export function findUnlucky({ damage }: Risk): void {
  followRoles(session);
  const { scenario, protocol } = session.getState().simulation;
  const usual = questionOf('failure', scenario, protocol);
  const question = { ...usual, settings: { ...usual.settings, claim: damage ?? usual.settings.claim } };
  session.stop();
  draftForOpenRun(scenario);
  setDraft(question);
  openQuestion('failure');
  if (problemOf(question) === undefined) startSearch(question);
}
