/** Migrations between versions of the scenario format, so that every published scenario keeps opening. */
import { fail, ok, type Result } from '../base/result.ts';
import { VERSION } from './json/json-schema.ts';

/** Migrates from version `from` to `from + 1`. */
export interface Upgrade {
  readonly from: number;
  json(scenario: Readonly<Record<string, unknown>>): Readonly<Record<string, unknown>>;
  text(scenario: string): string;
}

/** Sorted by `from`. Empty while there is only version 1. */
export const UPGRADES: readonly Upgrade[] = [];

/** Migrates the JSON form to the current version. */
export function upgradeJson(
  json: Readonly<Record<string, unknown>>,
  upgrades: readonly Upgrade[] = UPGRADES,
): Result<Readonly<Record<string, unknown>>, string> {
  const steps = stepsFrom(json.version, upgrades);
  if (!steps.ok) return steps;
  return ok(steps.value.reduce((form, step) => ({ ...step.json(form), version: step.from + 1 }), json));
}

/** Migrates the text of a link from `version` to the current version. */
export function upgradeText(
  text: string,
  version: number,
  upgrades: readonly Upgrade[] = UPGRADES,
): Result<string, string> {
  const steps = stepsFrom(version, upgrades);
  return steps.ok ? ok(steps.value.reduce((form, step) => step.text(form), text)) : steps;
}

function stepsFrom(version: unknown, upgrades: readonly Upgrade[]): Result<readonly Upgrade[], string> {
  if (version === undefined) return fail(`is missing: "version": ${VERSION}`);
  if (typeof version !== 'number' || !Number.isInteger(version)) return fail('is no version number');
  if (version > VERSION) {
    return fail(
      `this scenario was made by a newer Lightcone (version ${version}); this one reads up to version ${VERSION}`,
    );
  }
  const steps = upgrades.filter((step) => step.from >= version);
  if (steps.length !== VERSION - version) return fail(`there is no version ${version} of scenarios`);
  return ok(steps);
}
