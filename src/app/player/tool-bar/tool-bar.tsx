/** The bar below the picture: the topic's actions, the faults as tools, and *Heal all*. Nothing in it ever shifts. */

import { Clock, Ellipsis, HeartPulse, type LucideIcon, Scissors, Snowflake, Unlink, Zap } from 'lucide-react';
import { useEffect, useRef, useState } from 'react';
import * as strings from '#strings/tool-bar.ts';
import type { ProcessId } from '../../../core/model/scenario.ts';
import { allows } from '../../../teach/lesson/figures-of-step.ts';
import { anchorOf } from '../../../views/ui/on-screen.ts';
import { taskIn, useOpen } from '../../document/open/open.ts';
import { playhead, session, useSession } from '../../document/session/session.ts';
import { closePopover, offerFaultAt } from '../../document/session/ui.ts';
import { editPoint, takeOffer } from '../offers/take-offer.ts';
import { healAllOffers } from '../offers/target-offers.ts';
import { FAULT_TOOLS, type FaultTool } from '../offers/tool-offers.ts';
import { ArmedTool, applyTool, processesOf } from './armed-tool.tsx';
import { RequestButton, RequestForm } from './request-form.tsx';
import { StatusLine } from './status-line.tsx';
import styles from './tool-bar.module.css';
import { TopicActions } from './topic-actions.tsx';

const ICONS: Readonly<Record<FaultTool, LucideIcon>> = {
  crash: Zap,
  pause: Snowflake,
  cut: Unlink,
  skew: Clock,
  partition: Scissors,
};

/** *Pause* alone is the name of the button that halts time. */
const NAMES: Readonly<Partial<Record<FaultTool, string>>> = {
  crash: strings.crashAProcess,
  pause: strings.pauseAProcess,
};

interface Armed {
  readonly tool: FaultTool | 'request';
  /** What was pressed before the tool. */
  readonly first: readonly ProcessId[];
}

export function ToolBar() {
  const [armed, setArmed] = useState<Armed>();
  const opening = useSession((state) => state.opening);
  const isRecorded = useSession(({ recording }) => recording !== undefined);
  const task = useOpen((open) => (open.lesson?.place === 'end' ? undefined : taskIn(open)));
  const may = (part: 'workload' | 'faults') => task === undefined || allows(task, part);
  const bar = useRef<HTMLFieldSetElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: another run has other processes
  useEffect(() => setArmed(undefined), [opening]);
  const disarm = () => {
    const hasFocus = document.activeElement?.closest('[data-armed]');
    if (hasFocus) bar.current?.querySelector<HTMLElement>('[aria-expanded="true"]')?.focus();
    setArmed(undefined);
  };
  const press = (tool: Armed['tool']) => {
    const first = armed || tool === 'request' ? [] : processesOf(session.getState().selection);
    closePopover();
    const isDone = armed?.tool === tool || (tool !== 'request' && applyTool(tool, first));
    setArmed(isDone ? undefined : { tool, first });
  };
  return (
    <fieldset ref={bar} className={styles.bar} aria-label={strings.tools} data-tool-bar>
      <div className={styles.actions}>
        {!isRecorded && <TopicActions only={(action) => may('request' in action ? 'workload' : 'faults')} />}
        {!isRecorded && may('workload') && (
          <RequestButton isOpen={armed?.tool === 'request'} onPress={() => press('request')} />
        )}
      </div>
      {may('faults') && <FaultTools armed={armed?.tool} onPress={press} />}
      {armed === undefined ? (
        <StatusLine />
      ) : armed.tool === 'request' ? (
        <RequestForm onClose={disarm} />
      ) : (
        <ArmedTool key={armed.tool} tool={armed.tool} first={armed.first} onClose={disarm} />
      )}
    </fieldset>
  );
}

interface FaultToolsProps {
  readonly armed: Armed['tool'] | undefined;
  readonly onPress: (tool: FaultTool) => void;
}

function FaultTools({ armed, onPress }: FaultToolsProps) {
  return (
    <div className={styles.faults}>
      {FAULT_TOOLS.map((tool) => {
        const Icon = ICONS[tool];
        return (
          <button
            key={tool}
            type="button"
            aria-label={NAMES[tool]}
            aria-expanded={tool === armed}
            onClick={() => onPress(tool)}
          >
            <Icon size={16} aria-hidden="true" />
            <span>{strings.TITLES[tool]}</span>
          </button>
        );
      })}
      <button
        type="button"
        className={styles.more}
        aria-label={strings.otherFaults}
        title={strings.otherFaults}
        onClick={({ currentTarget }) => offerFaultAt(playhead.now(), anchorOf(currentTarget))}
      >
        <Ellipsis size={16} aria-hidden="true" />
      </button>
      <button type="button" className={styles.heal} title={strings.healAllHint} onClick={healAll}>
        <HeartPulse size={16} aria-hidden="true" />
        <span>{strings.healAll}</span>
      </button>
    </div>
  );
}

function healAll(): void {
  const [offer] = healAllOffers(editPoint());
  if (offer) takeOffer(offer);
  else session.tell(strings.nothingToHeal);
}
