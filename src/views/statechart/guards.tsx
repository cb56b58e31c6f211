/** Leads from a statechart's guards to the rules that they call. */
import * as strings from '#strings/statechart.ts';
import { rulesOf } from '../../core/rules/listing.ts';
import type { RuleDefinition } from '../../core/rules/rule.ts';
import type { ProtocolDefinition } from '../../core/sim/protocol.ts';
import { FONT, LINE, type PlacedArrow } from '../../draw/statechart/chart-layout.ts';
import controls from '../ui/controls.module.css';
import styles from './statechart.module.css';

interface GuardsProps {
  readonly arrows: readonly PlacedArrow[];
  readonly protocol: ProtocolDefinition;
  readonly onPick: (rule: string) => void;
}

/** A button for each guard. A crowded chart does not label all its arrows. */
export function Guards({ arrows, protocol, onPick }: GuardsProps) {
  const guards = new Set(arrows.flatMap(({ arrow }) => arrow.transitions.flatMap(({ guard }) => guard ?? [])));
  const buttons = [...guards].flatMap((guard) => {
    const rule = ruleOf(protocol, guard);
    return rule ? (
      <button key={guard} type="button" className={controls.link} title={rule.says} onClick={() => onPick(rule.id)}>
        [{guard}]
      </button>
    ) : (
      []
    );
  });
  return (
    buttons.length > 0 && (
      <p className={styles.guards}>
        {strings.rulesOfGuards} {buttons}
      </p>
    )
  );
}

/** Invisible boxes over the labels, for the pointer. */
export function GuardTargets({ arrows, protocol, onPick }: GuardsProps) {
  return arrows.flatMap(({ arrow, lines, label: { x, y } }) =>
    lines.map((line, index) => {
      const rule = ruleOf(protocol, /\[(\w+)\]/.exec(line)?.[1] ?? '');
      const width = line.length * FONT * 0.55;
      return (
        rule && (
          <rect
            key={`${arrow.key} ${line}`}
            x={x - width / 2}
            y={y + (index - 0.5) * LINE}
            width={width}
            height={LINE}
            fill="transparent"
            cursor="pointer"
            onPointerUp={() => onPick(rule.id)}
          >
            <title>{rule.says}</title>
          </rect>
        )
      );
    }),
  );
}

/** Of several, the one that the guard asks last. The others stand above it in the listing. */
function ruleOf(protocol: ProtocolDefinition, guard: string): RuleDefinition | undefined {
  return rulesOf(protocol).findLast(({ guards }) => guards?.includes(guard));
}
