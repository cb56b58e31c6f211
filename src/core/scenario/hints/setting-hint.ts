/** Names the line for a setting that stands in another one, as in `network service=2ms`. */
import type { ProtocolDefinition } from '../../sim/protocol.ts';
import { HEADER_FIELDS, MODEL_FIELDS, NETWORK_FIELDS } from '../fault-syntax.ts';
import { optionNamed } from '../validate/check-options.ts';

/** The refusal of a key by the first line, `network`, `model` or `set`, without a suggested spelling. */
const UNKNOWN_KEY = /^("([\w.-]+)" is no (?:setting of (?:a run|the network|the model)|option of [\w-]+))[^;]*$/;

/** A message to replace `message`. undefined: it is about something else, or no line has that setting. */
export function settingHint(message: string, protocol: ProtocolDefinition): string | undefined {
  const [, refusal, key] = UNKNOWN_KEY.exec(message) ?? [];
  if (key === undefined) return undefined;
  const homes = [
    Object.hasOwn(HEADER_FIELDS, key) && `the first line (${protocol.id} ${key}=…)`,
    Object.hasOwn(NETWORK_FIELDS, key) && `the network line (network ${key}=…)`,
    Object.hasOwn(MODEL_FIELDS, key) && `the model line (model ${key}=…)`,
    optionNamed(protocol, key) && `a set line (set ${key}=…)`,
  ].filter(Boolean);
  return homes.length === 0 ? undefined : `${refusal}: it belongs in ${homes.join(' or ')}`;
}
