/**
 * A roving tabindex for a scene. Left and right move within processes, links or messages; up and down switch between
 * them.
 */
import { type KeyboardEvent, type RefObject, useLayoutEffect, useRef, useState } from 'react';
import type { Target } from '../../story/view/selection.ts';
import type { Anchor } from '../intents.ts';
import { anchorOf } from '../ui/on-screen.ts';
import { keyOf } from './use-stage-pointer.ts';

interface Roving {
  readonly active: string;
  readonly onKeyDown: (event: KeyboardEvent) => void;
  readonly onKeyUp: (event: KeyboardEvent) => void;
  readonly onFocus: (key: string) => void;
  /** Called for a click without a pointer. */
  readonly onPress: (key: string) => void;
}

export interface RovingActions {
  readonly onSelect: (target: Target) => void;
  readonly onOpen: (target: Target, anchor: Anchor) => void;
}

export function useRoving(
  svg: RefObject<SVGSVGElement | null>,
  targets: readonly (readonly Target[])[],
  actions: RovingActions,
): Roving {
  const first = keyOf(targets[0]?.[0]) ?? '';
  const [wanted, setActive] = useState(first);
  const all = targets.flat();
  const present = all.some((target) => keyOf(target) === wanted);
  const active = present ? wanted : first;
  const hadFocus = useRef(false);

  // If the focused item disappears, as a delivered message does, focus the first process.
  useLayoutEffect(() => {
    if (present || !hadFocus.current || document.activeElement !== document.body) return;
    focusOn(svg.current, first);
  }, [present, first, svg]);

  const moveTo = (target: Target | undefined) => {
    const key = keyOf(target);
    if (target === undefined || key === undefined) return;
    setActive(key);
    focusOn(svg.current, key);
    actions.onSelect(target);
  };
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.ctrlKey || event.metaKey || event.altKey || event.shiftKey) return;
    const group = targets.findIndex((members) => members.some((target) => keyOf(target) === active));
    const members = targets[group] ?? [];
    const index = members.findIndex((target) => keyOf(target) === active);
    const here = members[index];
    switch (event.key) {
      case 'ArrowRight':
      case 'ArrowLeft':
        moveTo(members[(index + (event.key === 'ArrowRight' ? 1 : members.length - 1)) % members.length]);
        break;
      case 'ArrowDown':
      case 'ArrowUp':
        moveTo(otherGroup(targets, group, event.key === 'ArrowDown' ? 1 : -1, here));
        break;
      case 'Enter':
      case ' ':
        if (here !== undefined) open(here);
        break;
      default:
        return;
    }
    event.preventDefault();
    event.stopPropagation();
  };
  const open = (target: Target) => {
    const item = itemOf(svg.current, keyOf(target) ?? '');
    actions.onSelect(target);
    if (item !== null) actions.onOpen(target, anchorOf(item));
  };
  // Select on Tab's keyup, not on focus, so that focus restored by a window or dialog selects nothing.
  const onKeyUp = ({ key, altKey, ctrlKey, metaKey }: KeyboardEvent) => {
    const target = all.find((one) => keyOf(one) === active);
    if (key === 'Tab' && !altKey && !ctrlKey && !metaKey && target !== undefined) actions.onSelect(target);
  };
  const onFocus = (key: string) => {
    hadFocus.current = true;
    setActive(key);
  };
  const onPress = (key: string) => {
    const target = all.find((one) => keyOf(one) === key);
    if (target !== undefined) open(target);
  };
  return { active, onKeyDown, onKeyUp, onFocus, onPress };
}

/** A target in the next non-empty group, preferably one that shares a process with the current target. */
function otherGroup(
  targets: readonly (readonly Target[])[],
  group: number,
  step: number,
  here: Target | undefined,
): Target | undefined {
  for (let turn = 1; turn <= targets.length; turn += 1) {
    const members = targets[(group + step * turn + targets.length * turn) % targets.length] ?? [];
    if (members.length > 0) return members.find((target) => touches(target, here)) ?? members[0];
  }
  return undefined;
}

function touches(target: Target, here: Target | undefined): boolean {
  const ends = endsOf(here);
  return endsOf(target).some((end) => ends.includes(end));
}

function endsOf(target: Target | undefined): readonly string[] {
  switch (target?.kind) {
    case 'process':
      return [target.process];
    case 'link':
      return [target.from, target.to];
    case 'message':
      return target.message.split('.')[0]?.split('-') ?? [];
    default:
      return [];
  }
}

function itemOf(svg: SVGSVGElement | null, key: string): SVGGElement | null {
  return svg?.querySelector<SVGGElement>(`[data-key="${CSS.escape(key)}"]`) ?? null;
}

function focusOn(svg: SVGSVGElement | null, key: string): void {
  itemOf(svg, key)?.focus({ preventScroll: true });
}
