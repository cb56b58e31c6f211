/** The question follows the open run. */
import { afterEach, beforeEach, expect, it } from 'vitest';
import { toggleFlaw } from '../../../../src/store/option-edits.ts';
import { closeBrowser, load, newTab, startBrowser } from '../../../support/fake-browser.ts';

beforeEach(startBrowser);
afterEach(closeBrowser);

it('takes its rules from the run, and keeps the goal and the settings when they change', async () => {
  const { session } = await load(newTab());
  const { draftForOpenRun, setDraft, useQuestions } = await import(
    '../../../../src/app/tools/find-failure/question.ts'
  );
  const draft = () => {
    draftForOpenRun(session.getState().simulation.scenario);
    return useQuestions.getState().drafts.goal;
  };
  const first = draft();
  const goal = 'S1.term > 2';
  setDraft({ ...first, scenario: { ...first.scenario, goal }, settings: { ...first.settings, processes: 2 } });
  for (const flaws of [['forget-vote'], []]) {
    session.edit(toggleFlaw('forget-vote'), 'flaw');
    expect(draft()).toMatchObject({ scenario: { flaws, goal }, settings: { processes: 2 } });
  }
});
