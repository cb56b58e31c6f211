/** Lists the algorithm's claims with their verdicts in this run. */

import { type ReactNode, useState } from 'react';
import * as strings from '#strings/claims.ts';
import { timeText } from '../../core/base/words.ts';
import type { Scenario, TrueTime } from '../../core/model/scenario.ts';
import type { Trace } from '../../core/model/trace/trace.ts';
import type { EventId } from '../../core/model/trace/trace-event.ts';
import { GOAL } from '../../core/sim/goal/goal.ts';
import { misfitOf } from '../../core/sim/goal/goal-situation.ts';
import type { Verdict } from '../../core/sim/protocol/claims.ts';
import type { ProtocolDefinition } from '../../core/sim/protocol.ts';
import { departuresOf } from '../../story/departures.ts';
import type { Findings } from '../../story/findings.ts';
import { type NamedRun, withNames } from '../../story/names.ts';
import type { ShownClaim, Standing } from '../../story/standing.ts';
import controls from '../ui/controls.module.css';
import { English, langOf } from '../ui/english-only.tsx';
import { ClaimEvents } from './claim-events.tsx';
import styles from './claims-panel.module.css';

export interface ClaimsPanelProps {
  readonly findings: Findings;
  readonly claims: readonly ShownClaim[];
  /** A further sentence for a broken claim, by the claim's id. */
  readonly notes?: ReadonlyMap<string, string> | undefined;
  readonly protocol: ProtocolDefinition;
  readonly scenario: Scenario;
  readonly trace: Trace;
  /** Whether a process loses its disk in this run. */
  readonly hasWipe?: boolean;
  readonly onSeek: (at: TrueTime) => void;
  readonly onSelectEvent: (event: EventId) => void;
}

export function ClaimsPanel({ claims, hasWipe, onSeek, ...run }: ClaimsPanelProps) {
  const { findings, protocol, onSelectEvent } = run;
  const ofType = (type: Verdict['type']) => claims.filter(({ verdict }) => verdict.type === type);
  return (
    <div className={styles.panel}>
      {departuresOf(run).map(({ label, text, source }) => (
        <p key={text} className={styles.flaw}>
          <strong>{label}</strong> {text} <cite className={styles.source}>{source}</cite>
        </p>
      ))}
      {hasWipe && <p className={styles.flaw}>{strings.diskIsLost}</p>}
      <Goal {...run} onSeek={onSeek} />
      <Group title={strings.safety} hint={strings.safetyHint} claims={ofType('safety')} {...run} />
      <Group title={strings.liveness} hint={strings.livenessHint} claims={ofType('liveness')} {...run} />
      {claims.length === 0 && <p className={controls.hint}>{strings.noClaims}</p>}
      <Situations
        matches={findings.matches.filter(({ situation }) => run.scenario.goal === undefined || situation !== GOAL)}
        protocol={protocol}
        onSeek={onSeek}
        onSelectEvent={onSelectEvent}
      />
    </div>
  );
}

function Goal({
  scenario,
  protocol,
  findings,
  onSeek,
}: Pick<ClaimsPanelProps, 'scenario' | 'protocol' | 'findings' | 'onSeek'>) {
  if (scenario.goal === undefined) return null;
  const match = findings.matches.find(({ situation }) => situation === GOAL);
  const misfit = misfitOf(protocol);
  const standing = match === undefined ? 'awaited' : 'holds';
  return (
    <section>
      <h3 className={controls.heading}>{strings.goal}</h3>
      <div className={styles.claim} data-standing={standing}>
        <span className={styles.sign} aria-hidden="true">
          {SIGNS[standing]}
        </span>
        <div className={styles.words}>
          <p className={styles.sentence}>
            <English>{scenario.goal}</English>
          </p>
          {match === undefined ? (
            <p className={styles.message}>
              {misfit ? (
                <English>{misfit}</English>
              ) : findings.status === 'running' ? (
                strings.notReachedYet
              ) : (
                strings.notReached
              )}
            </p>
          ) : (
            <button
              type="button"
              className={`${controls.button} ${styles.event} ${styles.chip}`}
              onClick={() => onSeek(match.at)}
            >
              {strings.reachedAt(timeText(match.at))}
            </button>
          )}
        </div>
      </div>
    </section>
  );
}

function Group({ title, hint, ...list }: ClaimListProps & { readonly title: string; readonly hint: string }) {
  if (list.claims.length === 0) return null;
  return (
    <section>
      <h3 className={controls.heading}>{title}</h3>
      <p className={`${controls.hint} ${styles.hint}`}>{hint}</p>
      <ClaimList {...list} />
    </section>
  );
}

interface ClaimListProps extends Omit<ClaimsPanelProps, 'hasWipe' | 'onSeek'> {
  /** Compact: no sources, and only the last event of a violation. */
  readonly brief?: boolean;
}

const SIGNS: Readonly<Record<Standing, string>> = {
  holds: '✓',
  warning: '!',
  broken: '✗',
  awaited: '…',
  inapplicable: '–',
};

export function ClaimList({
  claims,
  notes,
  findings,
  protocol,
  scenario,
  trace,
  onSelectEvent,
  brief,
}: ClaimListProps) {
  const { status, reached } = findings;
  const held = { running: strings.holdsSoFar, finished: strings.held, exhausted: strings.holdsUpTo(timeText(reached)) }[
    status
  ];
  return (
    <ul className={styles.claims} data-brief={brief}>
      {claims.map((shown) => {
        const { verdict, standing } = shown;
        const note = standing === 'broken' ? notes?.get(verdict.claim) : undefined;
        const monitor = protocol.monitors.find(({ id }) => id === verdict.claim);
        const events = verdict.events.filter((id) => id < trace.length).slice(brief ? -1 : 0);
        return (
          <li key={verdict.claim} className={styles.claim} data-standing={standing}>
            <span className={styles.sign} role="img" aria-label={standing}>
              {SIGNS[standing]}
            </span>
            <div className={styles.words}>
              <p className={styles.sentence} lang={langOf(`protocol:${protocol.id}`)}>
                {withNames({ protocol, scenario }, monitor?.claim ?? verdict.claim)}
              </p>
              <p className={styles.message}>
                {standing === 'inapplicable' && !messageSaysInapplicable(shown) && (
                  <strong>{strings.doesNotApply} </strong>
                )}
                {messageOf(shown, held, { protocol, scenario })}
                {monitor !== undefined && !brief && <cite className={styles.source}> · {monitor.source}</cite>}
              </p>
              {note !== undefined && <p>{withNames({ protocol, scenario }, note)}</p>}
              {standing === 'broken' && events.length > 0 && (
                <ClaimEvents {...{ events, trace, protocol, scenario, onSelectEvent }} />
              )}
            </div>
          </li>
        );
      })}
    </ul>
  );
}

/** A verdict's message. Falls back to the trace's English text if there is no translation. */
function Report({ verdict: { message, translation }, run }: { readonly verdict: Verdict; readonly run: NamedRun }) {
  return translation === undefined ? <English>{withNames(run, message)}</English> : withNames(run, translation);
}

function messageSaysInapplicable({ verdict, reason }: ShownClaim): boolean {
  return reason === undefined && verdict.message.startsWith('Nothing is promised');
}

function messageOf({ verdict, standing, reason }: ShownClaim, held: string, run: NamedRun): ReactNode {
  if (reason !== undefined) return withNames(run, reason);
  const { message, type, at } = verdict;
  const when = at === null ? '' : strings.atTime(timeText(at));
  if (message !== '')
    return (
      <>
        <Report verdict={verdict} run={run} />
        {standing === 'broken' && at !== null && ` (${timeText(at)})`}
      </>
    );
  if (standing === 'broken') return type === 'safety' ? strings.broken(when) : strings.didNotHappen;
  if (standing === 'awaited') return type === 'liveness' ? strings.stillAwaited : strings.notDecidedYet;
  return type === 'liveness' ? strings.happened(when) : held;
}

/** The number of situations listed initially, and added by each click. */
const BATCH = 30;

function Situations({
  matches,
  protocol,
  onSeek,
  onSelectEvent,
}: Pick<Findings, 'matches'> & Pick<ClaimsPanelProps, 'protocol' | 'onSeek' | 'onSelectEvent'>) {
  const [listed, setListed] = useState(BATCH);
  if (matches.length === 0) return null;
  const titleOf = (id: string) => protocol.situations.find((situation) => situation.id === id)?.title ?? id;
  return (
    <section>
      <h3 className={controls.heading}>{strings.foundInThisRun}</h3>
      <p className={`${controls.hint} ${styles.hint}`}>{strings.interestingMoments}</p>
      <ul className={controls.prompts}>
        {matches.slice(0, listed).map(({ situation, at, events }) => (
          <li key={`${situation}${at}${events[0] ?? ''}`}>
            <button
              type="button"
              className={`${controls.button} ${styles.event} ${styles.chip}`}
              onClick={() => {
                const [first] = events;
                if (first !== undefined) onSelectEvent(first);
                onSeek(at);
              }}
            >
              {titleOf(situation)} <span className={controls.small}>{timeText(at)}</span>
            </button>
          </li>
        ))}
        {matches.length > listed && (
          <li>
            <button
              type="button"
              className={`${controls.button} ${styles.event} ${styles.chip}`}
              onClick={() => setListed(listed + BATCH)}
            >
              +{matches.length - listed} …
            </button>
          </li>
        )}
      </ul>
    </section>
  );
}
