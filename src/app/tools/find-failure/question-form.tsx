/** The fields of a question: what to look for, and the settings, which are folded away. */

import * as strings from '#strings/explore.ts';
import { aimedSpace, allowanceOf, possibleKinds } from '../../../analysis/explore/space.ts';
import { safetyClaimsOf, targetsOf } from '../../../analysis/explore/target.ts';
import controls from '../../../views/ui/controls.module.css';
import { Select } from '../../../views/ui/select.tsx';
import { Checkbox } from '../../base/controls/checkbox.tsx';
import { NumberField } from '../../base/controls/number-field.tsx';
import { OptionFields } from '../scenario/options-editor.tsx';
import styles from './question.module.css';
import { setDraft } from './question.ts';
import {
  changedOptions,
  claimsAboutTheEnd,
  MAX_BUDGET,
  maxOperations,
  operationsOf,
  type Question,
  resized,
  type Settings,
} from './settings.ts';

const MAX_SECONDS = 3600;
const BUDGET = [0, MAX_BUDGET] as const;

const GROUPS = [
  { of: 'claim', label: strings.aClaimThatBreaks },
  { of: 'situation', label: strings.aSituation },
] as const;

interface FieldProps {
  readonly question: Question;
}

function change(question: Question, settings: Partial<Settings>): void {
  const { scenario } = question;
  // The title is the question in words, and may name the number of processes.
  const isResized = (settings.processes ?? scenario.processes.length) !== scenario.processes.length;
  setDraft({
    ...question,
    scenario: isResized ? { ...scenario, title: '' } : scenario,
    settings: { ...question.settings, ...settings },
  });
}

export function SearchSettings({ question }: FieldProps) {
  const { kind, settings } = question;
  return (
    <details>
      <summary>{strings.searchSettings}</summary>
      <div className={styles.form}>
        <Sizes question={question} />
        {kind === 'goal' && !settings.isExact && <FaultChoice question={question} />}
        <Budget question={question} />
        {kind === 'goal' && <Options question={question} />}
      </div>
    </details>
  );
}

function Options({ question }: FieldProps) {
  const { protocol, settings } = question;
  const scenario = resized(question.scenario, protocol, settings.processes);
  if (protocol.options.length === 0) return null;
  return (
    <details>
      <summary>
        {strings.optionsOfTheProtocol} <span className={controls.hint}>{changedOptions(scenario, protocol)}</span>
      </summary>
      <div className={styles.form}>
        <OptionFields
          scenario={scenario}
          protocol={protocol}
          // The title is the question in words, and may name an option.
          onEdit={(edit) => setDraft({ ...question, scenario: { ...edit(scenario), title: '' } })}
        />
      </div>
    </details>
  );
}

/** The usual choices among the kinds of fault. */
function FaultChoice({ question }: FieldProps) {
  const { scenario, protocol, settings } = question;
  const choices: readonly { readonly title: string; readonly kinds: Settings['kinds'] }[] = [
    { title: strings.anyFaults, kinds: aimedSpace(scenario, protocol).kinds },
    { title: strings.onlyCrashes, kinds: ['crash'] },
    { title: strings.noFaults, kinds: [] },
  ];
  const chosen = choices.findIndex(({ kinds }) => kinds.join() === settings.kinds.join());
  const others = chosen < 0 ? [{ id: chosen, title: strings.chosenFaults }] : [];
  return (
    <div className={controls.row}>
      <label className={controls.row}>
        <span className={controls.label}>{strings.faults}</span>
        <Select
          value={chosen}
          choices={[...choices.map(({ title }, id) => ({ id, title })), ...others]}
          onChoose={(id) => change(question, { kinds: choices[id]?.kinds ?? settings.kinds })}
        />
      </label>
      <span className={controls.hint}>
        {allowanceOf(settings).isTimely ? strings.timersKeepTheirLengths : strings.timeoutsNeedNoFailure}
      </span>
    </div>
  );
}

function Sizes({ question }: FieldProps) {
  const { kind, scenario, protocol, settings } = question;
  const given = operationsOf(scenario);
  const most = maxOperations(scenario, protocol);
  return (
    <>
      <div className={controls.row}>
        <Count question={question} name="processes" label={strings.processes} range={protocol.limits.processes} />
        {most > 0 && <Count question={question} name="operations" label={strings.operations} range={[0, most]} />}
        <NumberField
          label={strings.forLabel}
          value={settings.seconds}
          min={1}
          max={MAX_SECONDS}
          unit="s"
          width={56}
          onSettle={(seconds) => change(question, { seconds })}
        />
      </div>
      {most > 0 && (
        <p className={controls.hint}>
          {most > given ? strings.operationsAdded : strings.operationsTaken}{' '}
          {kind === 'failure' && settings.operations < given && !settings.isExact && strings.randomRunsUseAll}
        </p>
      )}
    </>
  );
}

function Budget({ question }: FieldProps) {
  const { scenario, protocol, settings } = question;
  const hasEnd = settings.claim === '' && claimsAboutTheEnd(protocol).length > 0;
  return (
    <div className={styles.form}>
      {hasEnd && <Check question={question} name="atEnd" label={strings.alsoAtEnd} />}
      <Check question={question} name="isExact" label={strings.exactBudget} />
      {settings.isExact ? (
        <div className={controls.row}>
          <Count question={question} name="timeouts" label={strings.timeouts} range={BUDGET} />
          <Count question={question} name="crashes" label={strings.crashes} range={BUDGET} />
          <Count question={question} name="duplicates" label={strings.duplicates} range={BUDGET} />
          {(scenario.code !== undefined || scenario.network.fifo) && (
            <Count question={question} name="losses" label={strings.losses} range={BUDGET} />
          )}
        </div>
      ) : (
        <FaultFields question={question} />
      )}
    </div>
  );
}

function FaultFields({ question }: FieldProps) {
  const { scenario, protocol, settings } = question;
  const possible = possibleKinds(scenario, protocol);
  const most = aimedSpace(scenario, protocol).faults;
  return (
    <fieldset className={`${controls.row} ${styles.faults}`}>
      <legend>{strings.faultsThatMayBeAdded}</legend>
      {possible.map((kind) => (
        <Checkbox
          key={kind}
          className={styles.check}
          checked={settings.kinds.includes(kind)}
          onChange={(checked) =>
            change(question, {
              kinds: possible.filter((one) => (one === kind ? checked : settings.kinds.includes(one))),
            })
          }
        >
          {kind}
        </Checkbox>
      ))}
      <Check question={question} name="delays" label={strings.delaysOfTheNetwork} />
      <Count question={question} name="faults" label={strings.faultsAtMost} range={[0, most]} />
    </fieldset>
  );
}

export function TargetField({ question }: FieldProps) {
  const { protocol, settings } = question;
  const any = safetyClaimsOf(protocol).length > 0 ? [{ id: '', title: strings.anySafetyClaim }] : [];
  const groups = GROUPS.map(({ of, label }) => ({
    title: label,
    choices: targetsOf(protocol).filter(({ kind }) => kind === of),
  }));
  return (
    <label className={styles.wide}>
      {strings.lookFor}
      <Select value={settings.claim} choices={[...any, ...groups]} onChoose={(claim) => change(question, { claim })} />
    </label>
  );
}

interface SettingProps<Value> extends FieldProps {
  /** A setting of this type. */
  readonly name: { [Name in keyof Settings]: Settings[Name] extends Value ? Name : never }[keyof Settings];
  readonly label: string;
}

function Count(props: SettingProps<number> & { readonly range: readonly [min: number, max: number] }) {
  const { question, name, label, range } = props;
  return (
    <NumberField
      label={label}
      value={question.settings[name]}
      min={range[0]}
      max={range[1]}
      width={48}
      decimals={0}
      onSettle={(value) => change(question, { [name]: value })}
    />
  );
}

function Check({ question, name, label }: SettingProps<boolean>) {
  return (
    <Checkbox
      className={styles.check}
      checked={question.settings[name]}
      onChange={(checked) => change(question, { [name]: checked })}
    >
      {label}
    </Checkbox>
  );
}
