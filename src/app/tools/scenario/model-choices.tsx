/** The system model menu. It explains each choice, or why the choice is unavailable. */

import { Check } from 'lucide-react';
import { DropdownMenu } from 'radix-ui';
import * as strings from '#strings/system-model.ts';
import { boundedFrom } from '../../../core/scenario/validate/check-model.ts';
import { type Edit, setModel } from '../../../store/edits.ts';
import { setNetwork, withoutGst } from '../../../store/setting-edits.ts';
import { excludedFault } from '../../../story/excluded-fault.ts';
import { faultLabels } from '../../../story/faults/fault-label.ts';
import controls from '../../../views/ui/controls.module.css';
import { Menu } from '../../base/controls/menu.tsx';
import type { MenuProps } from '../../base/controls/menu-button.tsx';
import { session, useCursor, useSession } from '../../document/session/session.ts';
import { useUi } from '../../document/session/ui.ts';
import styles from './model-menu.module.css';
import { MODEL_WORDS, type Part } from './model-words.ts';

/** One sentence on the effect of each choice. */
const HINTS: Readonly<Record<Part, string>> = {
  datagram: strings.messagesMayBeLostDoubled,
  reliable: strings.eachMessageArrivesExactlyOnce,
  authenticated: strings.reliableAndForgedMessagesAre,
  'crash-stop': strings.aCrashedProcessNeverRestarts,
  'crash-recovery': strings.aCrashedProcessCanRestart,
  arbitrary: strings.processesMayAlsoLie,
  synchronous: strings.delaysPausesAndClockErrors,
  'partially-synchronous': strings.delaysAreBoundedFromSome,
  asynchronous: strings.everyMessageArrivesEventuallyBut,
};

const LINKS = ['datagram', 'reliable', 'authenticated'] as const;
const PROCESSES = ['crash-stop', 'crash-recovery', 'arbitrary'] as const;
const TIMES = ['synchronous', 'partially-synchronous', 'asynchronous'] as const;

export function ModelChoices(props: MenuProps) {
  const { network, model } = useSession((state) => state.simulation.scenario);
  return (
    <Menu name={strings.systemModel} side="top" {...props}>
      <Choices
        title={strings.links}
        ids={LINKS}
        editOf={(transport) => setNetwork({ transport })}
        chosen={network.transport}
      />
      {network.transport !== 'datagram' && <SegmentsItem />}
      <Choices
        title={strings.processes}
        ids={PROCESSES}
        editOf={(process) => setModel({ process })}
        chosen={model.process}
      />
      <Choices title={strings.time} ids={TIMES} editOf={(timing) => setModel({ timing })} chosen={model.timing} />
      {model.timing === 'partially-synchronous' && <GstItem gst={model.gst} />}
    </Menu>
  );
}

interface ChoicesProps<Id> {
  readonly title: string;
  readonly ids: readonly Id[];
  readonly editOf: (id: Id) => Edit;
  readonly chosen: Id;
}

function Choices<Id extends Part>({ title, ids, editOf, chosen }: ChoicesProps<Id>) {
  return (
    <DropdownMenu.RadioGroup value={chosen}>
      <DropdownMenu.Label className={styles.heading}>{title}</DropdownMenu.Label>
      {ids.map((id) => {
        const word = MODEL_WORDS[id];
        const obstacle = id === chosen ? undefined : obstacleTo(editOf(id));
        return (
          <DropdownMenu.RadioItem
            key={id}
            value={id}
            className={styles.item}
            disabled={obstacle !== undefined}
            onSelect={() => id !== chosen && session.edit(editOf(id), strings.model(word))}
          >
            {TICK}
            <span className={styles.name}>{word}</span>
            <span className={controls.hint}>{obstacle ?? HINTS[id]}</span>
          </DropdownMenu.RadioItem>
        );
      })}
    </DropdownMenu.RadioGroup>
  );
}

const TICK = (
  <DropdownMenu.ItemIndicator className={styles.tick}>
    <Check size={14} aria-hidden="true" />
  </DropdownMenu.ItemIndicator>
);

/** Toggles the transport's segments, which are hidden by default. */
function SegmentsItem() {
  const segments = useUi((state) => state.segments);
  return (
    <DropdownMenu.CheckboxItem
      className={styles.item}
      checked={segments}
      onCheckedChange={(checked) => useUi.setState({ segments: checked })}
    >
      {TICK}
      <span className={styles.name}>{strings.segments}</span>
      <span className={controls.hint}>{strings.showEverySegment}</span>
    </DropdownMenu.CheckboxItem>
  );
}

/** Sets the global stabilization time (GST) to the playhead, or removes it. */
function GstItem({ gst }: { readonly gst: number | undefined }) {
  const cursor = useCursor();
  const at = Math.round(cursor / 1000) * 1000;
  const set = gst === undefined;
  const obstacle = set ? obstacleTo(setModel({ gst: at })) : undefined;
  const name = set ? strings.gstAtThePlayheadS((at / 1_000_000).toFixed(3)) : strings.noGst;
  return (
    <DropdownMenu.Item
      className={styles.item}
      disabled={obstacle !== undefined}
      onSelect={() => session.edit(set ? setModel({ gst: at }) : withoutGst(), name)}
    >
      <span className={styles.name}>{name}</span>
      <span className={controls.hint}>
        {obstacle ?? (set ? strings.beforeGstDelaysHaveNo : strings.delaysDependOnTheNetwork)}
      </span>
    </DropdownMenu.Item>
  );
}

/** Explains which part of the scenario conflicts with the edit, or returns undefined if none does. */
function obstacleTo(edit: Edit): string | undefined {
  const { scenario, protocol } = session.getState().simulation;
  if (scenario.network.tail && boundedFrom(edit(scenario).model) < Infinity) return strings.notWithTail;
  const excluded = excludedFault(edit(scenario), protocol);
  return excluded && strings.notWithThisFault(faultLabels(protocol, scenario)(excluded.fault), excluded.reason);
}
