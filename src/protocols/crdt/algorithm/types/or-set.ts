/**
 * The observed-remove set (Shapiro et al. 2011, §3.3), without tombstones (Bieniusa et al. 2012): a tag that the version
 * vector covers and the set lacks has been removed.
 */
import { type RuleChanges, rulesOver } from '../../../toolkit.ts';
import { compareTexts, covers, type Tag, tagText, unseenIn, type Vector } from './ids.ts';

export type Member = Tag & { readonly element: string };
/** Sorted. An element has several tags after concurrent adds. */
export type OrSet = readonly Member[];
type Versioned = { readonly set: OrSet; readonly seen: Vector };

/** Takes away only the tags that the remover had seen, so a concurrent add wins. */
export function without(set: OrSet, element: string, observed: Vector): OrSet {
  return set.filter((member) => member.element !== element || !covers(observed, member));
}

const rule = rulesOver((rules: RuleChanges) => rules, {
  tag: ['number', 'the number in the item’s tag: 2 for a2'],
  seen: ['number', 'the updates of the tag’s replica that the side without the item has seen'],
});

export const comparesTags = rule('compares-tags', {
  says: 'Two sets are merged tag by tag.',
  source: 'Bieniusa et al. 2012',
  is: 'true',
});

export const itemStays = rule('item-stays', {
  says: 'An item that only one side has stays, unless the other side has seen its tag and so has removed it.',
  source: 'Bieniusa et al. 2012',
  facts: ['tag', 'seen'],
  is: 'tag > seen',
});

export function mergeSets(one: Versioned, other: Versioned, rules: RuleChanges): OrSet {
  if (one.set.length + other.set.length === 0) return one.set;
  if (!comparesTags(rules)) return mergeAsSiblings(one, other);
  const stays = ({ number, origin }: Tag, { seen }: Versioned) =>
    itemStays(rules, { tag: number, seen: seen[origin] ?? 0 });
  const theirs = new Set(other.set.map(tagText));
  // After the loss of a disk, one tag can stand for two elements.
  const nameOf = (member: Member) => `${tagText(member)} ${member.element}`;
  const mine = new Set(one.set.map(nameOf));
  return union(
    one.set.filter((member) => theirs.has(tagText(member)) || stays(member, other)),
    other.set.filter((member) => !mine.has(nameOf(member)) && stays(member, one)),
  );
}

/** After Dynamo's cart: a newer version replaces an older one, and concurrent versions are united. */
function mergeAsSiblings(one: Versioned, other: Versioned): OrSet {
  if (unseenIn(other.seen, one.seen).length === 0) return one.set;
  return unseenIn(one.seen, other.seen).length === 0 ? other.set : union(one.set, other.set);
}

export function union(one: OrSet, other: OrSet): OrSet {
  const compare = (a: Member, b: Member) =>
    compareTexts(a.element, b.element) || compareTexts(a.origin, b.origin) || a.number - b.number;
  return [...one, ...other].sort(compare).filter((member, index, all) => {
    const before = all[index - 1];
    return before === undefined || compare(before, member) !== 0;
  });
}

export function elementsOf(set: OrSet): readonly string[] {
  return [...new Set(set.map(({ element }) => element))];
}
