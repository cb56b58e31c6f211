/** The model checker's tab, "Every order": the fault budget, the progress and the result. */

import { useMemo, useState } from 'react';
import { LOCALE } from '#language';
import * as strings from '#strings/explore.ts';
import { printText } from '../../core/scenario/print.ts';
import { parseText } from '../../core/scenario/text.ts';
import { runToEnd } from '../../core/sim/engine/simulation.ts';
import type { Scenario } from '../../core/sim/scenario.ts';
import { loaded, protocolOf } from '../../protocols/loading.ts';
import controls from '../../views/ui/controls.module.css';
import { NumberField } from '../controls/number-field.tsx';
import styles from '../explore/explore-dialog.module.css';
import { ExploreResultView } from '../explore/explore-result.tsx';
import { RuleField } from '../explore/rule-field.tsx';
import { SecondsField } from '../explore/seconds-field.tsx';
import { addressOpened } from '../routing/address.ts';
import { session, useSession } from '../state/session.ts';
import { CoverageView } from './coverage-view.tsx';
import { LevelBars } from './level-bars.tsx';
import { StateMap } from './state-map.tsx';
import { cancelVerify, openState, startVerify, useVerify, type VerifyState } from './verify-run.ts';
import {
  defaultSettings,
  isSameSearch,
  maxOperations,
  operationsOf,
  type Settings,
  scenarioToVerify,
} from './verify-settings.ts';

/** The most states that fit in a worker's memory, at a few hundred bytes each. */
const MAX_STATES = 3_000_000;
const MAX_DEPTH = 1_000;

/**
 * The last search's input, keyed by each scenario that its result applies to: the searched one and any opened from it.
 */
let lastSearch = new WeakMap<Scenario, { readonly base: Scenario; readonly settings: Settings }>();

export function EveryOrder({ onOpen }: { readonly onOpen: () => void }) {
  const { scenario, protocol } = useSession((state) => state.simulation);
  const { result } = useVerify();
  const last = lastSearch.get(scenario);
  // Search from the original: a run opened from a state has only the operations that lead to that state.
  const base = last?.base ?? scenario;
  const [settings, setSettings] = useState(() => last?.settings ?? defaultSettings(base, protocol));
  const start = () => {
    lastSearch = new WeakMap([[scenario, { base, settings }]]);
    const { claim, atEnd, operations, timeouts, crashes, duplicates, losses, seconds } = settings;
    const budget = { timeouts, crashes, duplicates, losses, operations, atEnd };
    const limits = { ...budget, depth: MAX_DEPTH, states: MAX_STATES };
    const text = printText(scenarioToVerify(base, protocol, settings), protocol);
    startVerify({ text, codeLine: base.code?.line, claim: claim === '' ? undefined : claim, limits, seconds });
  };
  const opened = () => {
    if (last !== undefined) lastSearch.set(session.getState().simulation.scenario, last);
    onOpen();
  };
  const states = <States onOpen={opened} />;
  return (
    <>
      <Form base={base} settings={settings} onChange={setSettings} onStart={start} />
      {last !== undefined && (
        // Fade a stale result instead of removing it. Otherwise Verify would move during the click that blurs a field.
        <div className={styles.answer} inert={!isSameSearch(last.settings, settings)}>
          <Progress />
          {result === undefined ? (
            states
          ) : (
            <ExploreResultView key={result.text} result={result} onOpen={opened}>
              {states}
            </ExploreResultView>
          )}
        </div>
      )}
    </>
  );
}

/** A map of the states if they are few. Otherwise a histogram by depth, unless a violation was found. */
function States({ onOpen }: { readonly onOpen: () => void }) {
  const { graph, levels, result } = useVerify();
  const protocol = useSession((state) => state.simulation.protocol);
  const open = (state: number) =>
    openState(state, (text, at) => {
      const parsed = parseText(text, loaded);
      const of = parsed.ok ? protocolOf(parsed.value) : undefined;
      if (!parsed.ok || of === undefined) return;
      session.show(runToEnd(parsed.value, of), at);
      addressOpened();
      onOpen();
    });
  if (graph !== undefined) return <StateMap graph={graph} protocol={protocol} onOpen={open} />;
  return levels.length > 1 && result === undefined ? <LevelBars levels={levels} /> : null;
}

interface FormProps {
  readonly base: Scenario;
  readonly settings: Settings;
  readonly onChange: (change: (before: Settings) => Settings) => void;
  readonly onStart: () => void;
}

function Form({ base, settings, onChange, onStart }: FormProps) {
  const protocol = useSession((state) => state.simulation.protocol);
  const busy = useVerify((state) => state.phase === 'running');
  const claims = useMemo(() => protocol.monitors.filter(({ type }) => type === 'safety'), [protocol]);
  const { claim, flaw, processes, operations, timeouts, crashes, duplicates, losses, seconds } = settings;
  const most = maxOperations(base, protocol);
  const set =
    <Name extends keyof Settings>(name: Name) =>
    (value: Settings[Name]) =>
      onChange((before) => ({ ...before, [name]: value }));
  return (
    <fieldset className={styles.form} disabled={busy}>
      <legend className={controls.unseen}>{strings.whatToTry}</legend>
      <RuleField leftOut={base.flaws} flaw={flaw} onChange={set('flaw')} />
      <label className={styles.wide}>
        {strings.claim}
        <select className={controls.field} value={claim} onChange={(event) => set('claim')(event.target.value)}>
          <option value="">{strings.allSafetyClaims}</option>
          {claims.map((one) => (
            <option key={one.id} value={one.id}>
              {one.claim}
            </option>
          ))}
        </select>
      </label>
      <AtEnd checked={settings.atEnd} onChange={set('atEnd')} />
      <div className={controls.row}>
        <Count
          label={strings.processes}
          value={processes}
          range={protocol.limits.processes}
          onSettle={set('processes')}
        />
        {most > 0 && (
          <Count label={strings.operations} value={operations} range={[0, most]} onSettle={set('operations')} />
        )}
        <Count label={strings.timeouts} value={timeouts} range={[0, 20]} onSettle={set('timeouts')} />
        <Count label={strings.crashes} value={crashes} range={[0, 20]} onSettle={set('crashes')} />
        <Count label={strings.duplicates} value={duplicates} range={[0, 20]} onSettle={set('duplicates')} />
        {(base.code !== undefined || base.network.fifo) && (
          <Count label={strings.losses} value={losses} range={[0, 20]} onSettle={set('losses')} />
        )}
        <SecondsField value={seconds} onSettle={set('seconds')} />
        {!busy && (
          <button type="button" className={`${controls.button} ${controls.primary}`} onClick={onStart}>
            {strings.verify}
          </button>
        )}
      </div>
      {most > operationsOf(base) && <p className={controls.hint}>{strings.operationsAdded}</p>}
    </fieldset>
  );
}

/** The checkbox for `atEnd` claims, shown only if the code has any. */
function AtEnd({ checked, onChange }: { readonly checked: boolean; readonly onChange: (checked: boolean) => void }) {
  const { monitors } = useSession((state) => state.simulation.protocol);
  if (!monitors.some(({ type, untimed }) => type === 'liveness' && untimed !== undefined)) return null;
  return (
    <label className={styles.kind}>
      <input type="checkbox" checked={checked} onChange={(event) => onChange(event.target.checked)} />
      {strings.alsoAtEnd}
    </label>
  );
}

interface CountProps {
  readonly label: string;
  readonly value: number;
  readonly range: readonly [min: number, max: number];
  readonly onSettle: (value: number) => void;
}

function Count({ label, value, range: [min, max], onSettle }: CountProps) {
  return <NumberField label={label} value={value} min={min} max={max} width={48} decimals={0} onSettle={onSettle} />;
}

function Progress() {
  const state = useVerify();
  if (state.phase === 'idle') return null;
  return (
    <div className={styles.progress}>
      <div className={controls.row}>
        <p role="status" className={styles.says}>
          {sentenceOf(state)}
        </p>
        {state.phase === 'running' && (
          <>
            <span className={controls.hint}>
              {Math.round(state.rate).toLocaleString(LOCALE)} {strings.statesASecond}
            </span>
            <button type="button" className={controls.button} onClick={cancelVerify}>
              {strings.cancel}
            </button>
          </>
        )}
      </div>
      {state.coverage !== undefined && <CoverageView coverage={state.coverage} isFolded={state.phase === 'found'} />}
    </div>
  );
}

function sentenceOf({ phase, states, depth, message, coverage }: VerifyState): string {
  const count = states.toLocaleString(LOCALE);
  switch (phase) {
    case 'idle':
      return '';
    case 'running':
      return strings.statesStepsDeep(count, depth);
    case 'found':
      return strings.aClaimIsViolatedAfter(count);
    case 'complete':
      if (coverage?.complete !== true || !coverage.hasOwnClaim) return strings.noClaimChecked(count);
      return states === 1 ? strings.nothingCanHappen : strings.completeTheClaimsHold(count);
    case 'stopped':
      return strings.stoppedNoViolationWithin(depth, count);
    case 'limit':
      return strings.notCompleteNoViolationWithin(depth, count);
    case 'failed':
      return strings.itCannotBeVerified(message);
  }
}
