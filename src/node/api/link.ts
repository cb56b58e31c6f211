import { MAX_LINK_BYTES } from '../../core/scenario/limits.ts';
import { encodeSealedLink, fitsInLink } from '../../core/scenario/link/link.ts';
import { InputError, OptionError } from './input-error.ts';
import type { Opened } from './open-scenario.ts';

/** The link that Share gives on the page: it carries a checksum, so a damaged copy is noticed. */
export function linkTo({ scenario, protocol, view }: Opened, base?: unknown): string {
  const link = encodeSealedLink(scenario, protocol, view);
  if (!fitsInLink(link))
    throw new InputError(
      `the scenario is too long for a link (${MAX_LINK_BYTES / 1024} KiB): share the file, which opens when it is dropped on the page`,
    );
  return base === undefined ? link : readBase(base) + link;
}

function readBase(base: unknown): string {
  const url = URL.canParse(String(base)) ? new URL(String(base)) : undefined;
  // `localhost:4173` parses too, with `localhost:` as its scheme.
  if (url === undefined || !['http:', 'https:', 'file:'].includes(url.protocol))
    throw new OptionError('base', `base takes the address of a lab, e.g. https://example.org/lab/, not "${base}"`);
  url.hash = '';
  return url.href;
}
