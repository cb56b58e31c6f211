/** The result card: how the run ends, what the last edit changed, and a summary of the claims, which opens their tab. */

import { ChevronRight } from 'lucide-react';
import { useState } from 'react';
import { findUnlucky, showWhy } from '#strings/answer.ts';
import { couldNotLoad } from '#strings/controls.ts';
import * as strings from '#strings/inspector.ts';
import { timeText } from '../../../core/base/words.ts';
import type { Risk } from '../../../core/sim/protocol/telling.ts';
import { isPastEnd } from '../../../store/live.ts';
import type { Effect } from '../../../story/answer/effect.ts';
import type { Findings } from '../../../story/findings.ts';
import { hasGoal } from '../../../story/goal.ts';
import { originOf } from '../../../story/origin.ts';
import { countOf, type ShownClaim } from '../../../story/standing.ts';
import { openTab } from '../../document/open/open-tab.ts';
import { useSimulation } from '../../document/session/session.ts';
import { useAnswer, useHasAnswer, useOutcome } from '../../document/session/told.ts';
import { useUi } from '../../document/session/ui.ts';
import { useClaims, useFindings } from '../../document/session/use-findings.ts';
import { whenLoaded } from '../../document/session/when-loaded.ts';
import { Ending, WholeAnswer } from '../../player/effects/answer.tsx';
import { ShowPath } from '../../player/effects/effect-text.tsx';
import { useIsOutcomeTold } from '../../player/effects/told-outcome.ts';
import { UnsentNotice } from '../../player/effects/unsent-notice.tsx';
import { useUnsent } from '../../player/effects/use-unsent.ts';
import { OutcomeAhead, useDragged } from '../../player/map/drag-outcome.tsx';
import styles from '../../player/map/outcome.module.css';

/** `isBrief`: the sentence is shown only for harm that the claims do not report. */
export function Outcome({ isBrief }: { readonly isBrief: boolean }) {
  const simulation = useSimulation();
  const findings = useFindings();
  const summary = summaryOf(useClaims(), isPastEnd(simulation) ? { ...findings, status: 'running' } : findings);
  const isGoalReached = useUi((state) => state.isGoalReached);
  const { text, result } = isGoalReached ? { text: strings.goalReached, result: 'fine' } : summary;
  const told = useOutcome(simulation);
  // Show no outcome while the future is hidden, which is when the findings end at the playhead.
  const outcome = findings === simulation ? told : undefined;
  const isAllowed = outcome?.result === 'allowed';
  // Work that a changed rule never does is a failure that no claim reports.
  const isStalled = outcome?.result === 'broken' && summary.result !== 'broken';
  const harm = outcome?.breaksLater ? `… ${strings.breaksLater}` : `– ${strings.noClaimForbids}`;
  const note = isStalled ? `✗ ${strings.changeStopsWork}` : isAllowed ? harm : undefined;
  // Unless the protocol describes its own outcome, a good outcome would only repeat the summary.
  const addsNews = outcome?.result === 'broken' || simulation.protocol.outcome !== undefined || hasGoal(simulation);
  const needsRoom = useUi(({ tab }) => tab === 'rules') && simulation.scenario.rules !== undefined && isBrief;
  const isSearching = useUi(({ tab, question }) => tab === 'claims' && question !== undefined);
  const isAhead = useDragged() !== undefined;
  const isTold = useIsOutcomeTold();
  // A path ends with its own result.
  const hasPath = useUi(({ path }) => path !== undefined);
  const unsent = useUnsent();
  const hasAnswer = useHasAnswer() && !needsRoom && !isSearching;
  const hasEnding = !isAhead && !hasPath && !isTold;
  const isShown =
    outcome !== undefined &&
    (note !== undefined || outcome.doubt !== undefined || (addsNews && (!isBrief || originOf(simulation).isEdited)));
  const effect = useAnswer()?.effect;
  const [explained, setExplained] = useState<Effect>();
  const isExplained = effect !== undefined && effect === explained;
  const hasWhy = outcome?.result === 'broken' || isAllowed || (hasAnswer && (effect?.difference ?? 'none') !== 'none');
  const hasActions = !isAhead && !isSearching;
  const isDoubted = isAllowed || (result === 'fine' && !isGoalReached && outcome?.doubt !== undefined);
  const risk = outcome?.doubt === 'lucky' && !isGoalReached ? outcome.risk : undefined;
  return (
    <div className={styles.outcome}>
      {isAhead && <OutcomeAhead />}
      <UnsentNotice unsent={unsent} />
      {hasAnswer ? (
        <WholeAnswer isExplained={isExplained} />
      ) : (
        hasEnding && isShown && <Ending {...outcome} text={String(outcome.brief)} />
      )}
      <div className={styles.actions}>
        <button
          type="button"
          onClick={() => openTab('claims')}
          className={styles.summary}
          data-result={isDoubted ? 'open' : isStalled && !isGoalReached ? 'broken' : result}
          data-testid="claims-summary"
        >
          {isGoalReached ? text : (note ?? text)}
          <ChevronRight size={15} aria-hidden="true" />
        </button>
        {hasActions && hasWhy && <ShowWhy effect={effect} onPress={() => setExplained(effect)} />}
        {hasActions && isExplained && effect.hasPath && <ShowPath effect={effect} />}
        {hasActions && risk && <FindUnlucky risk={risk} />}
      </div>
    </div>
  );
}

function ShowWhy({ effect, onPress }: { readonly effect: Effect | undefined; readonly onPress: () => void }) {
  const show = () => {
    onPress();
    whenLoaded(import('../../player/effects/show-why.ts'), (module) => module.showWhy(effect), couldNotLoad);
  };
  return (
    <button type="button" className={styles.action} onClick={show}>
      {showWhy}
    </button>
  );
}

function FindUnlucky({ risk }: { readonly risk: Risk }) {
  const search = () =>
    whenLoaded(import('../find-failure/find-unlucky.ts'), (module) => module.findUnlucky(risk), couldNotLoad);
  return (
    <button type="button" className={styles.action} onClick={search}>
      {findUnlucky}
    </button>
  );
}

function summaryOf(claims: readonly ShownClaim[], { status, reached }: Findings) {
  const broken = countOf(claims, 'broken');
  const holding = countOf(claims, 'holds', 'warning');
  const extent = {
    running: strings.soFar,
    finished: strings.inTheWholeRun,
    exhausted: strings.upTo(timeText(reached)),
  }[status];
  if (broken > 0) return { result: 'broken', text: `✗ ${strings.claimsBroken(broken, extent)}` };
  const awaited = countOf(claims, 'awaited');
  if (holding === 0)
    return {
      result: 'open',
      text: awaited > 0 ? `… ${strings.claimsUndecided(awaited)}` : `– ${strings.noClaimApplies}`,
    };
  // An awaited claim is no bad news, and the Claims tab lists it.
  return { result: 'fine', text: `✓ ${strings.claimsHold(holding, extent)}` };
}
