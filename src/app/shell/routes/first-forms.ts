import type { FormName } from '../../../draw/scene/form-name.ts';

/** For each protocol, the forms of scene that its gallery runs open with. The build fills it in (scripts/contents.ts). */
export const FIRST_FORMS: ReadonlyMap<string, readonly FormName[]> = new Map();
