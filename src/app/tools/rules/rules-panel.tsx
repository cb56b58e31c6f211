/** The Rules tab: the flaws, and the algorithm by "When …", with the rule open that decided at the playhead. */

import { useEffect, useMemo, useRef, useState } from 'react';
import { onlyWith } from '#strings/listing.ts';
import * as strings from '#strings/rules.ts';
import { breakARule } from '#strings/scenario.ts';
import { rulesOf } from '../../../core/rules/listing.ts';
import { sectionLacks } from '../../../core/scenario/sections-off.ts';
import { NEVER } from '../../../core/sim/changes/first-departures.ts';
import { changesIn } from '../../../core/sim/changes/rule-changes.ts';
import { changedRuleIds } from '../../../core/sim/changes/rule-lines.ts';
import { type Decision, decisionsAt } from '../../../core/sim/engine/decisions.ts';
import { lastDeparture } from '../../../core/sim/engine/departures.ts';
import { keyDecision } from '../../../story/moments/decision-telling.ts';
import controls from '../../../views/ui/controls.module.css';
import { langOf } from '../../../views/ui/english-only.tsx';
import { useIsNarratedByLesson } from '../../document/open/open.ts';
import { session, useCursor, useSession, useSimulation } from '../../document/session/session.ts';
import { useUi } from '../../document/session/ui.ts';
import { useMoment } from '../../player/picture/use-moment.ts';
import { BreakingRun } from './breaking-run.tsx';
import { draftKey, useRuleDrafts } from './drafts.ts';
import { FlawSwitches } from './flaw-switches.tsx';
import { RuleRow } from './rule-row.tsx';
import styles from './rules.module.css';

export function RulesPanel() {
  const { protocol, scenario } = useSimulation();
  const { decisions, current, isClosed } = useDecisions();
  const changes = changesIn(scenario, protocol);
  const changed = [...Object.keys(changes), ...changedRuleIds(scenario)];
  const lang = langOf(`protocol:${protocol.id}`);
  // The runs that the search and the flaws offer would take the place of the lesson's.
  const isStory = useIsNarratedByLesson();
  const drafts = useRuleDrafts();
  const panel = useRef<HTMLDivElement>(null);
  useEffect(() => reveal(panel.current, current), [current]);
  useEffect(() => {
    useUi.setState({ openRule: isClosed ? undefined : current });
    return () => useUi.setState({ openRule: undefined });
  }, [current, isClosed]);
  const isOpen = (id: string) => (id === current && !isClosed) || draftKey(protocol, id) in drafts;
  const sections = (protocol.listing ?? []).map((section) => ({
    ...section,
    lacks: sectionLacks(section, scenario, protocol),
    isInUse: rulesOf({ listing: [section] }).some(({ id }) => id === current || isOpen(id) || changed.includes(id)),
  }));
  // A changed rule stays in reach while its part is off, so that it can be restored.
  const shown = sections.filter(({ lacks, isInUse }) => lacks === undefined || isInUse);
  const hidden = sections.filter((section) => !shown.includes(section));
  const switches = protocol.options.filter(({ id }) => hidden.some(({ needs }) => needs?.option === id));
  return (
    // The listing follows the playhead, so the run stops for somebody who reaches into it.
    <div className={styles.panel} ref={panel} onPointerDown={() => session.pause()}>
      {scenario.rules === undefined
        ? protocol.listing && <p className={controls.hint}>{strings.intro}</p>
        : !isStory && <BreakingRun />}
      {protocol.flaws.length > 0 && !isStory && (
        <details className={styles.section} open={protocol.listing === undefined}>
          <summary>
            <strong>{breakARule}</strong>
          </summary>
          <FlawSwitches />
        </details>
      )}
      {shown.map((section) => (
        <details key={section.heading} className={styles.section} open={section.isInUse}>
          <summary lang={lang}>{section.heading}</summary>
          {section.lacks && <p className={styles.step}>{onlyWith(section.lacks)}</p>}
          {section.lines.map((line) =>
            typeof line === 'string' ? (
              <p key={line} className={styles.step} lang={lang}>
                {line}
              </p>
            ) : (
              <RuleRow
                key={line.id}
                rule={line}
                changed={changes[line.id]}
                decision={decisions.findLast(({ rule }) => rule.id === line.id)}
                isOpen={isOpen(line.id)}
              />
            ),
          )}
        </details>
      ))}
      {switches.length > 0 && (
        <p className={controls.hint}>{strings.moreRulesWith(switches.map(({ title }) => title).join(', '))}</p>
      )}
    </div>
  );
}

/** Scrolls only the panel's own box. `scrollIntoView` would take the picture off a phone's screen. */
function reveal(panel: HTMLElement | null, rule: string | undefined): void {
  const box = panel?.parentElement;
  const row = panel?.querySelector(`[data-rule="${rule}"]`)?.getBoundingClientRect();
  // A switch that was just pressed must stay under the pointer.
  if (!box || !row || box.querySelector('[data-flaws]:is(:hover, :focus-within)')) return;
  const { top, bottom } = box.getBoundingClientRect();
  const covered = panel?.querySelector('section')?.offsetHeight ?? 0;
  box.scrollTop += Math.min(row.top - top - covered, Math.max(0, row.bottom - bottom));
}

/** The decisions of the selected event, or else of the moment, and the id of the rule to open. */
function useDecisions(): {
  readonly decisions: readonly Decision[];
  readonly current: string | undefined;
  readonly isClosed: boolean;
} {
  const run = useSimulation();
  const cursor = useCursor();
  const chosen = useUi((state) => state.rule);
  const selection = useSession((state) => state.selection);
  const { moment, isStale } = useMoment();
  const [seen, setSeen] = useState({ cursor, selection });
  // Of the selection and the playhead, the one that moved last counts.
  if (seen.selection !== selection) setSeen({ cursor, selection });
  const selected = selection?.kind === 'event' && selection.event < run.trace.length ? selection.event : undefined;
  const isSelected = selected !== undefined && (seen.cursor === cursor || run.trace.at(selected) === cursor);
  const event = isSelected ? selected : isStale ? undefined : moment?.event;
  const rule = isSelected ? undefined : moment?.rule;
  const isFailure = !isSelected && (moment?.result === 'broken' || moment?.result === 'allowed');
  const [decisions, key] = useMemo(() => {
    const all = decisionsAt(run, event ?? -1);
    // A failure is about the changed rule, even if another one decides at that instant.
    const changed = isFailure ? Object.keys(run.departures).find((id) => run.departures[id] !== NEVER) : undefined;
    if (changed !== undefined) {
      const last = lastDeparture(run, changed, event ?? run.trace.length - 1);
      return [last ? [...all, last] : all, changed] as const;
    }
    // A process asks one rule after another, so the last one has settled the matter.
    const decision = keyDecision(run, { event, rule }) ?? all.findLast((one) => one.rule.facts.length > 0) ?? all[0];
    return [all, decision?.rule.id] as const;
  }, [run, event, rule, isFailure]);
  const own = chosen?.at === cursor && chosen.selection === selection ? chosen : undefined;
  return { decisions, current: own?.id ?? key, isClosed: own?.isOpen === false };
}
