/** The Scenario tab: edits the scenario's text, seed, network, processes and options. */

import { type MouseEvent, type ReactNode, useEffect, useMemo, useRef } from 'react';
import * as strings from '#strings/scenario.ts';
import type { Problem } from '../../../core/base/result.ts';
import { MAX_DURATION } from '../../../core/scenario/limits.ts';
import { printCommented } from '../../../core/scenario/text/comments.ts';
import { namesOf } from '../../../core/scenario/validate/cast.ts';
import { setCast } from '../../../store/cast-edits.ts';
import { plannedRun } from '../../../store/live.ts';
import { setDuration } from '../../../store/setting-edits.ts';
import controls from '../../../views/ui/controls.module.css';
import { extra } from '../../../views/ui/lazy.tsx';
import { useDrafts } from '../../base/browser/use-drafts.ts';
import { ProblemList } from '../../base/controls/alert.tsx';
import { Button } from '../../base/controls/button.tsx';
import { ManualLink } from '../../base/controls/manual-link.tsx';
import { NumberField } from '../../base/controls/number-field.tsx';
import { session, useSession } from '../../document/session/session.ts';
import { useUi } from '../../document/session/ui.ts';
import { StartButton } from '../goals/start-button.tsx';
import { LoadEditor } from './load-editor.tsx';
import { NetworkEditor } from './network-editor.tsx';
import { OptionsEditor } from './options-editor.tsx';
import styles from './scenario-panel.module.css';
import { Seed } from './seed.tsx';
import { TextField } from './text-field.tsx';
import {
  applyTyped,
  clearAppliedDraft,
  discardTyped,
  earlierDraft,
  showDraft,
  typeText,
  useTyped,
  useWarnings,
} from './typed-text.ts';
import { WarningList } from './warning-list.tsx';

const RunWarnings = extra(async () => (await import('./run-warnings.tsx')).RunWarnings);

const MS = 1000;
const NO_PROBLEMS: readonly Problem[] = [];

export function ScenarioPanel() {
  const settings = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (useUi.getState().showsSettings) settings.current?.scrollIntoView({ block: 'nearest' });
    useUi.setState({ showsSettings: false });
  }, []);
  return (
    <div className={styles.panel}>
      <ScenarioText />
      <div ref={settings} className={styles.settings}>
        <Processes>
          <StartButton />
        </Processes>
        <OptionsEditor />
        <NetworkEditor>
          <Seed />
        </NetworkEditor>
        <LoadEditor />
      </div>
    </div>
  );
}

/** The scenario as editable text. An invalid text leaves the run unchanged, and its problems are listed. */
export function ScenarioText() {
  const scenario = useSession((state) => plannedRun(state).scenario);
  const protocol = useSession((state) => state.simulation.protocol);
  const printed = useMemo(() => printCommented(scenario, protocol), [scenario, protocol]);
  const opening = useSession((state) => state.opening);
  const own = useTyped((texts) => texts[opening]);
  const earlier = earlierDraft(useDrafts('text'));
  const { text, problems } = own ?? { text: printed, problems: NO_PROBLEMS };
  // Applying a stale draft would revert edits made elsewhere, so it is not applied on blur.
  const isStale = own !== undefined && !own.taken && own.base !== printed;
  // biome-ignore lint/correctness/useExhaustiveDependencies: must run whenever the run's text changes
  useEffect(clearAppliedDraft, [printed]);
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: the text is applied when the focus leaves its field and its buttons
    <section
      onBlur={({ currentTarget, relatedTarget }) => isStale || currentTarget.contains(relatedTarget) || applyTyped()}
    >
      <h3 className={styles.heading}>{strings.scenario}</h3>
      <TextField
        applied={printed}
        text={text}
        problems={problems}
        onChange={(next) => typeText(next, printed)}
        onApply={applyTyped}
      />
      {problems.length > 0 && (
        <div id="scenario-problems" role="alert">
          <ProblemList className={styles.problems} problems={problems} />
        </div>
      )}
      {text === printed && <Warnings printed={printed} />}
      {text === printed && (scenario.marks || scenario.plot) && <RunWarnings />}
      {isStale && (
        <p role="status" className={controls.error}>
          {strings.theRunHasChanged}
        </p>
      )}
      {earlier !== undefined && (
        <p role="status" className={controls.error}>
          {strings.aTextWasNotApplied} <Button onClick={() => showDraft(earlier)}>{strings.showThatText}</Button>
        </p>
      )}
      <div className={controls.row}>
        <Button disabled={text === printed} onClick={applyTyped}>
          {strings.apply}
        </Button>
        <Button disabled={own === undefined} onMouseDown={keepFocus} onClick={discardTyped}>
          {strings.discard}
        </Button>
        <ManualLink page="scenarios" />
        <span className={controls.hint}>{strings.invalidTextIsIgnored}</span>
      </div>
    </section>
  );
}

/** Safari does not focus buttons. The focus would leave the section, which would apply the text. */
function keepFocus(event: MouseEvent): void {
  event.preventDefault();
}

function Warnings({ printed }: { readonly printed: string }) {
  const { text, warnings } = useWarnings();
  return text === printed && <WarningList warnings={warnings} />;
}

export function Processes({ children }: { readonly children?: ReactNode }) {
  const { processes, duration } = useSession((state) => state.simulation.scenario);
  const { limits } = useSession((state) => state.simulation.protocol);
  const [min, max] = limits.processes;
  const resize = (count: number) => {
    const { protocol, scenario } = session.getState().simulation;
    const cast = { processes: namesOf(count, protocol), clients: scenario.clients };
    session.edit(setCast(cast, protocol), strings.processesNamed(count));
  };
  return (
    <section>
      <div className={controls.row}>
        <NumberField
          label={strings.processes}
          value={processes.length}
          min={min}
          max={max}
          decimals={0}
          width={52}
          onSettle={resize}
        />
        <NumberField
          label={strings.duration}
          value={duration / MS}
          min={1}
          max={MAX_DURATION / MS}
          unit="ms"
          onSettle={(ms) => session.edit(setDuration(ms * MS), strings.msLong(ms))}
        />
        {children}
      </div>
    </section>
  );
}
