/** Stores the user's course maps in localStorage. Each has its own key, so that tabs cannot overwrite other maps. */
import { type Course, printCourse } from '../../../teach/course/course.ts';
import { newId } from '../../base/browser/new-id.ts';
import { isStored, keep, keepWork, kept, storedKeys } from '../../base/browser/storage.ts';

export interface SavedMap {
  readonly id: string;
  readonly text: string;
}

const KEY = /^lightcone\.course\.(\w+)\.v1$/;

export function ownMapIds(): readonly string[] {
  return storedKeys().flatMap((key) => KEY.exec(key)?.[1] ?? []);
}

export function ownMapText(id: string): string | undefined {
  return kept(keyOf(id)) ?? undefined;
}

export function saveOwnMap(id: string, course: Course): void {
  saveText(id, printCourse(course));
}

export function allOwnMaps(): readonly SavedMap[] {
  return ownMapIds().map((id) => ({ id, text: ownMapText(id) ?? '' }));
}

/** Adds the maps that are not here yet, and replaces none. Returns the ids of those added. */
export function addOwnMaps(maps: readonly SavedMap[]): readonly string[] {
  const known = new Set(ownMapIds().filter(isSaved).map(ownMapText));
  return maps
    .filter(({ text }) => !known.has(text))
    .map(({ id, text }) => {
      const free = (ownMapText(id) ?? text) === text ? id : newId();
      saveText(free, text);
      return free;
    });
}

function saveText(id: string, text: string): void {
  const rescue = (theirs: string) => theirs !== text && saveText(newId(), theirs);
  keepWork(keyOf(id), text, { rescue });
}

export function isSaved(id: string): boolean {
  return isStored(keyOf(id));
}

export function deleteOwnMap(id: string): void {
  keep(keyOf(id), null);
}

/** Saves a new map and opens it in the editor. */
export function startOwnMap(course: Course): void {
  const id = newId();
  saveOwnMap(id, course);
  location.assign(`#/course/yours/${id}/edit`);
}

export function keyOf(id: string): string {
  return `lightcone.course.${id}.v1`;
}
