/** Splits a link into the parts that `link-parts.ts` describes, and checks its seal. */
import { quote } from '../../base/sentences.ts';
import { MAX_CODE_BYTES } from '../limits.ts';
import { CODE_SEPARATOR } from '../text/code.ts';
import { decodeFragment } from './fragment.ts';
import { BEFORE_CODE, checksumOf } from './link-parts.ts';
import { unpackCode } from './unpacking.ts';

const PARTS = /^v(\d{1,6})\/([^~]*)(?:~(.*))?$/s;
const SEAL = /^#check=([\da-f]{6})(?:\n|$)/;

export interface LinkParts {
  readonly version: number;
  /** The scenario text with its code unpacked and without the seal. */
  readonly text: string;
  /** An error message if part of the link could not be decoded. */
  readonly unreadable: string | undefined;
  /** The part after `~`, split at `&`. */
  readonly pairs: readonly string[];
  /** Whether the checksum matches; undefined if the link has no seal. */
  readonly matchesSeal: boolean | undefined;
}

/** undefined if `fragment` does not start with a version such as `v1/`. */
export function partsOf(fragment: string): LinkParts | undefined {
  const [, version, scenario = '', view] = PARTS.exec(fragment) ?? [];
  if (version === undefined) return undefined;
  const { text: decoded, unreadable } = decodeScenario(scenario);
  const [seal = '', checksum] = SEAL.exec(decoded) ?? [];
  const text = decoded.slice(seal.length);
  const matchesSeal = checksum === undefined ? undefined : unreadable === undefined && checksum === checksumOf(text);
  return { version: Number(version), text, unreadable, pairs: view?.split('&') ?? [], matchesSeal };
}

function decodeScenario(fragment: string): Pick<LinkParts, 'text' | 'unreadable'> {
  const split = fragment.indexOf(BEFORE_CODE);
  const { text, malformed } = decodeFragment(split < 0 ? fragment : fragment.slice(0, split));
  const unreadable =
    malformed === undefined ? undefined : `the link is damaged: ${quote(malformed)} encodes no character`;
  if (split < 0) return { text, unreadable };
  const code = unpackCode(fragment.slice(split + BEFORE_CODE.length));
  if (code.ok) return { text: `${text}\n${CODE_SEPARATOR}\n${code.value}`, unreadable };
  const reason =
    code.error === 'too long'
      ? `the code in the link is longer than ${MAX_CODE_BYTES / 1024} KiB`
      : 'the link is damaged: its code was cut short or changed';
  return { text: `${text}\n${CODE_SEPARATOR}\n`, unreadable: unreadable ?? reason };
}
