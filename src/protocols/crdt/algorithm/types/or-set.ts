/**
 * The observed-remove set (Shapiro et al. 2011, §3.3), without tombstones (Bieniusa et al. 2012): a tag that the version
 * vector covers and the set lacks has been removed.
 */
import { compareTexts, covers, type Tag, tagText, unseenIn, type Vector } from './ids.ts';

export type Member = Tag & { readonly element: string };
/** Sorted. An element has several tags after concurrent adds. */
export type OrSet = readonly Member[];
type Versioned = { readonly set: OrSet; readonly seen: Vector };

/** Takes away only the tags that the remover had seen, so a concurrent add wins. */
export function without(set: OrSet, element: string, observed: Vector): OrSet {
  return set.filter((member) => member.element !== element || !covers(observed, member));
}

/** A member stays if both sides have it, or if the side that lacks it has never seen it. */
export function mergeSets(one: Versioned, other: Versioned): OrSet {
  const theirs = new Set(other.set.map(tagText));
  return union(
    one.set.filter((member) => theirs.has(tagText(member)) || !covers(other.seen, member)),
    other.set.filter((member) => !covers(one.seen, member)),
  );
}

/** The flaw, after Dynamo's cart: a newer version replaces an older one, and concurrent versions are united. */
export function mergeAsSiblings(one: Versioned, other: Versioned): OrSet {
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
