/** The bar below the picture: the topic's actions, the faults as tools, and *Heal all*. Nothing in it ever shifts. */

import { useEffect, useRef, useState } from 'react';
import * as strings from '#strings/tool-bar.ts';
import type { ProcessId } from '../../../core/model/scenario.ts';
import { allows } from '../../../teach/lesson/figures-of-step.ts';
import { anchorOf } from '../../../views/ui/on-screen.ts';
import { taskIn, useOpen } from '../../document/open/open.ts';
import { playhead, session, useScenario, useSession } from '../../document/session/session.ts';
import { closePopover, offerFaultAt } from '../../document/session/ui.ts';
import { controlsOf } from '../controls/controls-of.ts';
import { pressAction } from '../controls/press-action.ts';
import { editPoint, takeOffer } from '../offers/take-offer.ts';
import { healAllOffers } from '../offers/target-offers.ts';
import type { FaultTool } from '../offers/tool-offers.ts';
import { ArmedTool, applyTool, processesOf } from './armed-tool.tsx';
import { ActionButtons, Bar, FaultButtons, RequestButton } from './bar-buttons.tsx';
import { RequestForm, useOperations } from './request-form.tsx';
import { StatusLine } from './status-line.tsx';

interface Armed {
  readonly tool: FaultTool | 'request';
  /** The processes that were selected before the tool was chosen. */
  readonly first: readonly ProcessId[];
}

export function ToolBar() {
  const [armed, setArmed] = useState<Armed>();
  const opening = useSession((state) => state.opening);
  const isRecorded = useSession(({ recording }) => recording !== undefined);
  const task = useOpen((open) => (open.lesson?.place === 'end' ? undefined : taskIn(open)));
  const mayEdit = (part: 'workload' | 'faults') => task === undefined || allows(task, part);
  const bar = useRef<HTMLFieldSetElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: disarm the tool when another run opens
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
  const run = { scenario: useScenario(), protocol: useSession(({ simulation }) => simulation.protocol) };
  const hasRequests = useOperations().length > 0 && mayEdit('workload');
  const allowed = controlsOf(run).actions.filter((action) => mayEdit('request' in action ? 'workload' : 'faults'));
  const actions = !isRecorded && (
    <>
      <ActionButtons run={run} actions={allowed} onPress={pressAction} />
      {hasRequests && <RequestButton isOpen={armed?.tool === 'request'} onPress={() => press('request')} />}
    </>
  );
  return (
    <Bar ref={bar} actions={actions} data-tool-bar>
      {mayEdit('faults') && (
        <FaultButtons
          armed={armed?.tool}
          onPress={press}
          onOther={(button) => offerFaultAt(playhead.now(), anchorOf(button))}
          onHeal={healAll}
        />
      )}
      {armed === undefined ? (
        <StatusLine />
      ) : armed.tool === 'request' ? (
        <RequestForm onClose={disarm} />
      ) : (
        <ArmedTool key={armed.tool} tool={armed.tool} first={armed.first} onClose={disarm} />
      )}
    </Bar>
  );
}

function healAll(): void {
  const [offer] = healAllOffers(editPoint());
  if (offer) takeOffer(offer);
  else session.tell(strings.nothingToHeal);
}
