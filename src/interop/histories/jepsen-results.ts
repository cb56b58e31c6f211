/** What Jepsen itself said of a run, from its results.edn and jepsen.log. */
import { modelName } from '../../core/check/transactions/elle-models.ts';
import { type Edn, type EdnMap, ednText, fieldOf, isMap, numberOf, parseValues } from './edn.ts';

/** In the printed test map, or else on the command line. */
const LEVEL_SETTINGS = [
  /:(?:expected-)?consistency-models?\s+((?:[[(]|#\{)[\s\w:.,+-]{1,300}|:[\w.+-]{1,60})/,
  /--(?:expected-)?consistency-models?["\s=]+([\w.,+-]{1,300})/,
];

/** The models that the test gave to Elle. Its results do not name them. */
export function levelsInLog(log: string): readonly string[] {
  const setting = LEVEL_SETTINGS.map((pattern) => pattern.exec(log)?.[1]).find((found) => found !== undefined);
  return [...new Set(setting?.match(/\w[\w.+-]*/g)?.map(modelName))];
}

/** A sentence; undefined: the text is not Jepsen's results. */
export function resultsNote(text: string): string | undefined {
  const values = parseValues(text, 'edn', 1);
  const [results] = values.ok ? values.value : [];
  if (!isMap(results) || !results.has('valid?')) return undefined;
  const whole = `Jepsen’s results say :valid? ${validity([results])}`;
  const knossos = knossosParts(results);
  // Knossos's model of nothing accepts every history.
  if (knossos.length > 0 && knossos.every(hasEmptyModel))
    return `${whole}, but Knossos had no model and checked nothing.`;
  const workload = results.get('workload');
  const [name, parts] =
    knossos.length > 0 ? ['Knossos', knossos] : ['the workload’s checker', isMap(workload) ? [workload] : []];
  const part = parts.length > 0 ? `, and ${validity(parts)} for ${name} alone` : '';
  return `${whole} for all its checkers together${part}.`;
}

/** Maelstrom's count of messages between servers for each operation. A history has no messages. */
export function messagesInResults(text: string): number | undefined {
  const values = parseValues(text, 'edn', 1);
  return values.ok ? numberOf(fieldOf(values.value[0], 'net', 'servers', 'msgs-per-op')) : undefined;
}

function validity(parts: readonly EdnMap[]): string {
  const all = parts.map((part) => ednText(fieldOf(part, 'valid?')));
  return all.find((one) => one === 'false') ?? all.find((one) => one !== 'true') ?? 'true';
}

/** One for each independent key. */
function knossosParts(value: Edn): readonly EdnMap[] {
  if (!isMap(value)) return [];
  return value.has('valid?') && (value.has('configs') || value.has('final-paths'))
    ? [value]
    : [...value.values()].flatMap(knossosParts);
}

function hasEmptyModel(part: EdnMap): boolean {
  const configs = part.get('configs');
  const model = part.get('model') ?? fieldOf(Array.isArray(configs) ? configs[0] : null, 'model');
  return isMap(model) && model.size === 0;
}
