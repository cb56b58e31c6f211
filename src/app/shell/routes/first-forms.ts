import type { FormName } from '../../../draw/scene/form-name.ts';

/**
 * The form of scene that a protocol's first gallery run opens with, by the protocol's id. Runs that open with another
 * are listed as `protocol/path`. The build fills it in (scripts/contents.ts).
 */
export const FIRST_FORMS: ReadonlyMap<string, FormName> = new Map();
