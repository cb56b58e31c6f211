/** Shows each process's state at the playhead: role, variables, clock and timers. */

import { memo, useMemo, useState } from 'react';
import * as strings from '#strings/event-details.ts';
import { isSameData } from '../../core/base/data-tree.ts';
import { abridged, inMs, lengthText, signed, timeText } from '../../core/base/words.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import type { Fact, ProcessDescription } from '../../core/sim/protocol/presentation.ts';
import type { ProtocolDefinition } from '../../core/sim/protocol.ts';
import type { ProcessState, World } from '../../core/sim/world.ts';
import { descriptionOf } from '../../story/description.ts';
import { nameOf } from '../../story/names.ts';
import type { Selection } from '../../story/view/selection.ts';
import controls from '../ui/controls.module.css';
import { epochClass } from '../ui/epoch-colour.ts';
import { toneClass } from '../ui/tone.ts';
import { DataValue, MAX_SHOWN } from './data-value.tsx';
import styles from './state-panel.module.css';

/** The maximum length of a value in characters. */
const LONGEST_VALUE = 600;

export interface StatePanelProps {
  readonly world: World;
  readonly protocol: ProtocolDefinition;
  readonly scenario: Scenario;
  readonly selection: Selection;
  readonly onSelect: (target: Selection) => void;
}

/** Expands the selected process, or the first if none is selected. */
export function StatePanel({ world, protocol, scenario, selection, onSelect }: StatePanelProps) {
  const lanes = [...scenario.processes, ...scenario.clients];
  const [folded, setFolded] = useState(false);
  const open = selection?.kind === 'process' ? selection.process : folded ? undefined : lanes[0];
  return (
    <div className={styles.panel}>
      {world.processes.map((process) => (
        <Process
          key={process.id}
          process={process}
          name={nameOf({ protocol, scenario }, process.id)}
          protocol={protocol}
          lanes={lanes}
          at={world.at}
          open={process.id === open}
          onToggle={() => {
            setFolded(process.id === open);
            onSelect(process.id === open ? undefined : { kind: 'process', process: process.id });
          }}
        />
      ))}
      <p className={`${controls.hint} ${styles.legend}`}>
        <Disk /> {strings.survivesACrash}
      </p>
    </div>
  );
}

interface ProcessProps {
  readonly name: string;
  readonly process: ProcessState;
  readonly protocol: ProtocolDefinition;
  readonly lanes: readonly string[];
  readonly at: number;
  readonly open: boolean;
  readonly onToggle: () => void;
}

function Process({ process, name, protocol, lanes, at, open, onToggle }: ProcessProps) {
  const description = descriptionOf(protocol, process.snapshot);
  const role = protocol.roles.find(({ id }) => id === description.role);
  return (
    <section
      className={`${toneClass(role?.tone ?? 'neutral')} ${styles.process}`}
      data-open={open ? '' : undefined}
      data-status={process.status}
      data-tone={role?.tone}
    >
      <h3 className={styles.head}>
        <button type="button" aria-expanded={open} className={styles.toggle} onClick={onToggle}>
          <span className={`${controls.dot} ${styles.dot}`} />
          <span className={styles.name}>{name}</span>
          <span className={styles.role}>{role?.title ?? description.role}</span>
          {description.badge !== undefined && (
            <span className={`${description.epoch === undefined ? '' : epochClass(description.epoch)} ${styles.badge}`}>
              {description.badge}
            </span>
          )}
          {description.votes !== undefined && (
            <span className={styles.badge}>
              {strings.ofVotes(description.votes.granted.length, description.votes.needed)}
            </span>
          )}
          <span className={`${controls.small} ${styles.state}`}>{stateText(process, at)}</span>
          <svg width="10" height="10" viewBox="-5 -5 10 10" aria-hidden="true" className={styles.chevron}>
            <path d="M-3,-1.5L0,1.5L3,-1.5" />
          </svg>
        </button>
      </h3>
      {open && (
        <div className={styles.body}>
          <ProcessFacts process={process} protocol={protocol} />
          <Clock process={process} at={at} />
          <Timers process={process} protocol={protocol} at={at} />
          {/* A process that keeps a clock of its own has it among its facts. */}
          {protocol.logicalClock === undefined && (
            <Logical lamport={process.lamport} vector={process.vector} lanes={lanes} />
          )}
        </div>
      )}
    </section>
  );
}

/** The time until the process's next timer fires, or its status if it is crashed or paused. */
function stateText({ status, timers }: ProcessState, at: number): string {
  if (status !== 'up') return status === 'crashed' ? strings.down : strings.paused;
  const next = timers.reduce<number | undefined>((first, { dueAt }) => Math.min(first ?? dueAt, dueAt), undefined);
  return next === undefined ? '' : strings.msLeft(Math.max(0, (next - at) / 1000).toFixed(0));
}

export function ProcessFacts({ process, protocol }: Pick<ProcessProps, 'process' | 'protocol'>) {
  return <Facts description={descriptionOf(protocol, process.snapshot)} crashed={process.status === 'crashed'} />;
}

interface FactsProps {
  readonly description: ProcessDescription;
  readonly crashed: boolean;
}

const Facts = memo(function Facts({ description, crashed }: FactsProps) {
  const earlier = useEarlier(description);
  const { facts } = description;
  return (
    <>
      <dl className={styles.facts}>
        {facts.slice(0, MAX_SHOWN).map((fact) => {
          const before = earlier.find(({ name }) => name === fact.name);
          return (
            <div
              key={fact.name}
              className={styles.fact}
              data-lost={crashed && !fact.stable ? '' : undefined}
              data-changed={hasChanged(fact, before) ? '' : undefined}
            >
              <dt>{fact.name}</dt>
              <dd>
                <Value fact={fact} before={before} crashed={crashed} />
                {fact.stable && <Disk />}
              </dd>
            </div>
          );
        })}
      </dl>
      {facts.length > MAX_SHOWN && <p className={controls.label}>{strings.andMore(facts.length - MAX_SHOWN)}</p>}
    </>
  );
});

function Value({ fact, before, crashed }: { fact: Fact; before: Fact | undefined; crashed: boolean }) {
  if (crashed && !fact.stable) return strings.lostInTheCrash;
  return fact.inside === undefined ? (
    abridged(fact.value, LONGEST_VALUE)
  ) : (
    <DataValue value={fact.inside} before={before?.inside} />
  );
}

function hasChanged(fact: Fact, before: Fact | undefined): boolean {
  if (fact.inside !== undefined && before?.inside !== undefined) return !isSameData(fact.inside, before.inside);
  return fact.value !== before?.value;
}

/** The facts before the last change. They come from the protocol if it provides them, else from an earlier render. */
function useEarlier({ facts, before }: ProcessDescription): readonly Fact[] {
  const reported = useMemo(() => before?.(), [before]);
  const [seen, setSeen] = useState({ facts, earlier: facts });
  if (reported !== undefined) return reported;
  if (seen.facts === facts) return seen.earlier;
  const isChanged = facts.slice(0, MAX_SHOWN).some((fact) =>
    hasChanged(
      fact,
      seen.facts.find(({ name }) => name === fact.name),
    ),
  );
  const earlier = isChanged ? seen.facts : seen.earlier;
  setSeen({ facts, earlier });
  return earlier;
}

/** The icon for state that survives a crash. */
function Disk() {
  return (
    <svg width="11" height="11" viewBox="0 0 11 11" role="img" aria-label={strings.keptOnDisk} className={styles.disk}>
      <ellipse cx="5.5" cy="2.6" rx="4.2" ry="1.8" />
      <path d="M1.3,2.6V8.4C1.3,9.4 3.2,10.2 5.5,10.2S9.7,9.4 9.7,8.4V2.6" />
    </svg>
  );
}

function Clock({ process: { clock, status }, at }: { process: ProcessState; at: number }) {
  const ahead = clock.reading - at;
  if (status === 'crashed') return null;
  return (
    <Rows
      rows={[
        [strings.localClock, timeText(clock.reading)],
        [strings.aheadOfTrueTime, ahead === 0 ? '0' : `${ahead > 0 ? '+' : '−'}${lengthText(Math.abs(ahead))}`],
        [strings.drift, clock.drift === 0 ? '0 ppm' : `${signed(clock.drift)} ppm`],
      ]}
    />
  );
}

function Timers({ process, protocol, at }: { process: ProcessState; protocol: ProtocolDefinition; at: number }) {
  if (process.timers.length === 0) return <p className={controls.label}>{strings.noTimerRuns}</p>;
  return (
    <ul className={styles.timers}>
      {process.timers.map(({ name, setAt, dueAt }) => {
        const left = Math.max(0, dueAt - at);
        const share = dueAt <= setAt ? 0 : Math.min(1, left / (dueAt - setAt));
        return (
          <li key={name}>
            <span>{protocol.timers.find((timer) => timer.name === name)?.title ?? name}</span>
            <span className={styles.bar}>
              <span className={styles.left} style={{ width: `${share * 100}%` }} />
            </span>
            <span className={styles.value}>
              {dueAt <= at && process.status === 'paused' ? strings.expiredWaits : inMs(left)}
            </span>
          </li>
        );
      })}
    </ul>
  );
}

function Logical({ lamport, vector, lanes }: { lamport: number; vector: readonly number[]; lanes: readonly string[] }) {
  return (
    <div className={styles.logical}>
      <Rows rows={[[strings.lamportClock, String(lamport)]]} />
      <div className={controls.label}>{strings.vectorClock}</div>
      <ol className={styles.vector}>
        {lanes.map((id, lane) => (
          <li key={id}>
            <span>{id}</span>
            <span className={styles.value}>{vector[lane] ?? 0}</span>
          </li>
        ))}
      </ol>
    </div>
  );
}

function Rows({ rows }: { rows: readonly (readonly [name: string, value: string])[] }) {
  return (
    <dl className={styles.facts}>
      {rows.map(([name, value]) => (
        <div key={name} className={styles.fact}>
          <dt>{name}</dt>
          <dd>{value}</dd>
        </div>
      ))}
    </dl>
  );
}
