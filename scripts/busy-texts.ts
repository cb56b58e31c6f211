/** Prints, by name, the busiest scenarios of the protocols that have clients. */
import { protocols } from '../src/protocols/catalog.ts';
import { parseText } from '../src/scenario/text.ts';
import { loadsOf } from './busy-loads.ts';

const texts = protocols
  .filter(({ operations }) => operations.length > 0)
  .flatMap((protocol) =>
    loadsOf(protocol).map(([name, choice]) => [name, choice.find((text) => parseText(text, () => protocol).ok)]),
  );
process.stdout.write(JSON.stringify(Object.fromEntries(texts)));
