/** Says what a changed rule breaks, and offers the run that shows it. */

import { useEffect } from 'react';
import * as strings from '#strings/breaking-run.ts';
import { itDidNotWork, stoppedAfterRuns } from '#strings/explore.ts';
import { RANK } from '../../../analysis/explore/breaking/blame.ts';
import type { Pieces } from '../../../core/base/pieces.ts';
import { joined } from '../../../core/base/words.ts';
import type { TrueTime } from '../../../core/model/scenario.ts';
import { isWrittenAlike } from '../../../core/sim/as-written.ts';
import type { Simulation } from '../../../core/sim/engine/simulation.ts';
import { useTask } from '../../../scheduling/use-task.ts';
import { withNames } from '../../../story/names.ts';
import { type Loss, lossBeside, originalRun } from '../../../story/outcome/changed-rules.ts';
import { findingOf, firstBroken } from '../../../story/standing.ts';
import controls from '../../../views/ui/controls.module.css';
import { langOf } from '../../../views/ui/english-only.tsx';
import { Button } from '../../base/controls/button.tsx';
import { session, useSession } from '../../document/session/session.ts';
import { revealPicture } from '../../player/picture/reveal-aside.ts';
import { changeOf, searchLonger, searchOnce, useBreakingSearch } from '../search-jobs/breaking-search.ts';
import { foundRun } from '../search-jobs/found-run.ts';
import styles from './breaking-run.module.css';
import { judgeOpenRun } from './open-run.ts';

export function BreakingRun() {
  const change = useSession(changeOf);
  const { change: searched, status, tried, shown, lead, found, error } = useBreakingSearch();
  useEffect(() => {
    if (change !== undefined && change !== searched) searchOnce(change);
  }, [change, searched]);
  const computed = useTask([found], judgeFound).last;
  const isCurrent = change === searched && computed !== undefined && computed.inputs[0] === found;
  const failure = isCurrent && computed.value && lead ? failureOf(computed.value, lead.target) : undefined;
  const ended = useSession(({ simulation, isDragging }) =>
    simulation.scenario.rules && simulation.status !== 'running' && !isDragging ? simulation : undefined,
  );
  const open = useTask(ended && [ended], judgeOpenRun).value;
  const isSearching = status === 'running' || !isCurrent;
  const heading =
    lead?.rank === RANK.cost ? strings.canCost : lead?.rank === RANK.stall ? strings.canStall : strings.canBreak;
  const statusText = () => {
    if (isSearching) return failure ? strings.searchingForWorse : strings.searching;
    if (status === 'failed') return itDidNotWork(error);
    if (status === 'stopped') return stoppedAfterRuns(shown);
    if (!open?.isClear) return '';
    if (failure === undefined) return open.text ? strings.noFailureByChange(tried) : strings.noFailure(tried);
    return lead?.rank === RANK.harm || tried <= 1 ? '' : strings.nothingWorse(tried);
  };
  if (change === undefined) return null;
  return (
    <section className={styles.box} aria-label={strings.whatBreaks} data-found={failure !== undefined}>
      <p role="status">
        {open?.text && `${open.text} `}
        {failure && (
          <>
            <strong>{heading}</strong> <span lang={langOf(`protocol:${failure.run.protocol.id}`)}>
              {failure.text}
            </span>{' '}
          </>
        )}
        {statusText()}
      </p>
      <div className={controls.row}>
        {failure && (
          <Button look="primary" onClick={() => show(failure)}>
            {strings.showThisRun}
          </Button>
        )}
        {(failure === undefined || lead?.rank !== RANK.harm) && (
          <Button onClick={isSearching ? useBreakingSearch.stop : searchLonger}>
            {isSearching ? strings.stop : strings.searchLonger}
          </Button>
        )}
        {/* Outside the live region, which would read out every count. */}
        {isSearching && <span className={styles.count}>{strings.runs(shown)}</span>}
      </div>
    </section>
  );
}

interface ShownFailure {
  readonly run: Simulation;
  readonly at: TrueTime;
  readonly text: string;
}

interface FoundRun {
  readonly run: Simulation;
  readonly loss: Loss | undefined;
}

function* judgeFound(text: string | undefined): Pieces<FoundRun | undefined> {
  const run = text === undefined ? undefined : yield* foundRun(text);
  return run && { run, loss: firstBroken(run) ? undefined : yield* lossBeside(run, yield* originalRun(run)) };
}

/** `target` is the id of a claim, or of a loss. */
function failureOf({ run, loss }: FoundRun, target: string): ShownFailure {
  const verdict = run.verdicts.find(({ claim, holds }) => claim === target && holds === false);
  const text = verdict ? findingOf(run, verdict) : joined([loss?.fact, loss?.comparison]);
  return { run, at: verdict?.at ?? run.reached, text: withNames(run, text) };
}

function show({ run, at }: ShownFailure): void {
  const { protocol } = run;
  const scenario = { ...run.scenario, title: strings.runTitle };
  // A later find would be told beside the picture of this one.
  useBreakingSearch.stop();
  session.stop();
  if (!isWrittenAlike(session.getState().simulation.scenario, scenario))
    session.replace(scenario, protocol, strings.showTheRun);
  session.seek(at);
  revealPicture();
}
