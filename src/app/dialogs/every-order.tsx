/** Every order of events within a budget: what may go wrong how often, how far the search is, and what it found. */

import { useMemo, useState } from 'react';
import { LOCALE } from '#language';
import * as strings from '#strings/explore.ts';
import { loaded, protocolOf } from '../../protocols/loading.ts';
import { namesOf } from '../../scenario/cast.ts';
import { printText } from '../../scenario/print.ts';
import { parseText } from '../../scenario/text.ts';
import type { Flaw, ProtocolDefinition } from '../../sim/protocol.ts';
import { Requests } from '../../sim/requests.ts';
import type { Scenario } from '../../sim/scenario.ts';
import { runToEnd } from '../../sim/simulation.ts';
import controls from '../../views/ui/controls.module.css';
import { NumberField } from '../controls/number-field.tsx';
import { addressOpened } from '../shell/address.ts';
import { session, useSession } from '../shell/session.ts';
import styles from './explore-dialog.module.css';
import { ExploreResultView } from './explore-result.tsx';
import { LevelBars } from './level-bars.tsx';
import { RuleField } from './rule-field.tsx';
import { SecondsField } from './seconds-field.tsx';
import { StateMap } from './state-map.tsx';
import { cancelVerify, openState, startVerify, useVerify, type VerifyState } from './verify-run.ts';

/** States that a browser's thread has room for: each takes some hundred bytes. */
const MOST_STATES = 3_000_000;
const MOST_STEPS = 1_000;
/** Three processes show what five do, with a thousandth of the states. */
const FEW = 3;

/** A workload of more operations is cut down to its first: each one multiplies the states. */
const FEW_OPERATIONS = 3;

type Counted = 'processes' | 'operations' | 'timeouts' | 'crashes' | 'duplicates' | 'losses' | 'seconds';

interface Settings extends Readonly<Record<Counted, number>> {
  readonly claim: string;
  readonly flaw: Flaw | undefined;
}

/** What the last search was asked, by the runs that its answer is about: the one searched, and states opened from it. */
let asked = new WeakMap<Scenario, Settings>();

export function EveryOrder({ onOpen }: { readonly onOpen: () => void }) {
  const { scenario } = useSession((state) => state.simulation);
  const { result } = useVerify();
  return (
    <>
      <Form />
      {asked.has(scenario) && (
        <>
          <Progress />
          <States onOpen={onOpen} />
          {result !== undefined && <ExploreResultView key={result.text} result={result} onOpen={onOpen} />}
        </>
      )}
    </>
  );
}

/** All states where they are few, otherwise how many there are at each distance from the start. */
function States({ onOpen }: { readonly onOpen: () => void }) {
  const { graph, levels } = useVerify();
  const { scenario, protocol } = useSession((state) => state.simulation);
  const open = (state: number) =>
    openState(state, (text, at) => {
      const parsed = parseText(text, loaded);
      const of = parsed.ok ? protocolOf(parsed.value) : undefined;
      if (!parsed.ok || of === undefined) return;
      onOpen();
      const [run, settings] = [runToEnd(parsed.value, of), asked.get(scenario)];
      if (settings !== undefined) asked.set(run.scenario, settings);
      session.show(run, at);
      addressOpened();
    });
  if (graph !== undefined) return <StateMap graph={graph} protocol={protocol} onOpen={open} />;
  return levels.length > 1 ? <LevelBars levels={levels} /> : null;
}

function Form() {
  const { scenario, protocol } = useSession((state) => state.simulation);
  const busy = useVerify((state) => state.phase === 'running');
  const claims = useMemo(() => protocol.monitors.filter(({ type }) => type === 'safety'), [protocol]);
  const [settings, setSettings] = useState(() => asked.get(scenario) ?? usualSettings(scenario, protocol));
  const { claim, flaw, processes, operations, timeouts, crashes, duplicates, losses, seconds } = settings;
  const set =
    <Name extends keyof Settings>(name: Name) =>
    (value: Settings[Name]) =>
      setSettings((before) => ({ ...before, [name]: value }));
  const start = () => {
    asked = new WeakMap([[scenario, settings]]);
    const flaws = flaw === undefined ? scenario.flaws : [...new Set([...scenario.flaws, flaw.id])];
    const text = textOf({ ...scenario, flaws }, protocol, processes);
    const limits = { timeouts, crashes, duplicates, losses, operations, depth: MOST_STEPS, states: MOST_STATES };
    startVerify({ text, claim: claim === '' ? undefined : claim, limits, seconds });
  };
  return (
    <fieldset className={styles.form} disabled={busy}>
      <legend className={controls.unseen}>{strings.whatToTry}</legend>
      <RuleField flaw={flaw} onChange={set('flaw')} />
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
      <div className={controls.row}>
        <Count
          label={strings.processes}
          value={processes}
          range={protocol.limits.processes}
          onSettle={set('processes')}
        />
        <Count label={strings.operations} value={operations} range={[0, 100]} onSettle={set('operations')} />
        <Count label={strings.timeouts} value={timeouts} range={[0, 20]} onSettle={set('timeouts')} />
        <Count label={strings.crashes} value={crashes} range={[0, 20]} onSettle={set('crashes')} />
        <Count label={strings.duplicates} value={duplicates} range={[0, 20]} onSettle={set('duplicates')} />
        {scenario.code !== undefined && (
          <Count label={strings.losses} value={losses} range={[0, 20]} onSettle={set('losses')} />
        )}
        <SecondsField value={seconds} onSettle={set('seconds')} />
        {!busy && (
          <button type="button" className={`${controls.button} ${controls.primary}`} onClick={start}>
            {strings.verify}
          </button>
        )}
      </div>
    </fieldset>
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

function usualSettings(scenario: Scenario, protocol: ProtocolDefinition): Settings {
  const requests = new Requests(scenario);
  let count = 0;
  while (count <= FEW_OPERATIONS && requests.get(count) !== undefined) count += 1;
  const operations = count > FEW_OPERATIONS ? 1 : count;
  const budget = { timeouts: 2, crashes: 0, duplicates: 0, losses: 0, seconds: 60 };
  return { claim: '', flaw: undefined, processes: usualCount(scenario, protocol), operations, ...budget };
}

/** Where processes have parts of their own, a smaller cast may lack one. */
function usualCount({ processes }: Scenario, { named }: ProtocolDefinition): number {
  return named === undefined ? Math.min(processes.length, FEW) : processes.length;
}

/** Faults do not count here; with another number of processes neither does what was said of single ones. */
function textOf(scenario: Scenario, protocol: ProtocolDefinition, count: number): string {
  const base: Scenario = { ...scenario, faults: [], title: '', notes: '' };
  if (count === scenario.processes.length) return printText(base, protocol);
  return printText({ ...base, processes: namesOf(count, protocol), initial: {}, processOptions: {} }, protocol);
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
      {state.leftAside !== '' && <p className={controls.hint}>{state.leftAside}</p>}
    </div>
  );
}

function sentenceOf({ phase, states, depth, message }: VerifyState): string {
  const count = states.toLocaleString(LOCALE);
  switch (phase) {
    case 'idle':
      return '';
    case 'running':
      return strings.statesStepsDeep(count, depth);
    case 'found':
      return strings.aClaimIsViolatedAfter(count);
    case 'complete':
      return strings.completeTheClaimsHold(count);
    case 'limit':
    case 'stopped':
      return strings.notCompleteNoViolationWithin(depth, count);
    case 'failed':
      return strings.itCannotBeVerified(message);
  }
}
