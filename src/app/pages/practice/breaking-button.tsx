/** Searches for a run that a mistake breaks, and opens the first that it finds. */

import { runTitle } from '#strings/breaking-run.ts';
import * as strings from '#strings/practice-page.ts';
import { FIRST_SECONDS, type Standing } from '../../../analysis/explore/breaking/search.ts';
import { present } from '../../../core/base/assert.ts';
import { encodeLink } from '../../../core/scenario/link/link.ts';
import { printText } from '../../../core/scenario/text/print.ts';
import { schedule } from '../../../scheduling/scheduler.ts';
import type { Mistake, Question } from '../../../teach/practice/question.ts';
import { Button } from '../../base/controls/button.tsx';
import { useJob } from '../../base/workers/job.ts';
import { searchInWorkers } from '../../tools/search-jobs/breaking-workers.ts';
import { foundRun } from '../../tools/search-jobs/found-run.ts';

export function BreakingButton({ question, mistake }: { readonly question: Question; readonly mistake: Mistake }) {
  const [{ status, note, error }, job] = useJob({ note: '' });
  const search = () =>
    job.start(async (signal, report) => {
      const address = await breakingAddress(question, mistake, signal);
      if (address === undefined) report({ note: strings.noBreakingRun });
      else if (!signal.aborted) location.assign(address);
    });
  return (
    <>
      <Button onClick={() => void search()}>{strings.showBreakingRun}</Button>{' '}
      <span role="status">{status === 'running' ? strings.searching : error || note}</span>
    </>
  );
}

async function breakingAddress(
  { scenario, protocol }: Question,
  { rule, text }: Mistake,
  signal: AbortSignal,
): Promise<string | undefined> {
  const base = printText({ ...scenario, rules: { [rule]: text } }, protocol);
  const { standings, shrink } = searchInWorkers(base, { seconds: FIRST_SECONDS, onProgress: () => {} }, signal);
  const { lead }: Standing = (await standings.next()).value;
  if (lead === undefined) return undefined;
  const run = present(await schedule(foundRun(await shrink(lead)), { priority: 'high' }), 'run that was found');
  const at = run.verdicts.find(({ claim, holds }) => claim === lead.target && holds === false)?.at ?? run.reached;
  return encodeLink({ ...run.scenario, title: runTitle }, protocol, { at, view: 'rules' });
}
