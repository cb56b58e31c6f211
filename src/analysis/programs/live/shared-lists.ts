/** Long answers repeat each other, and a list takes many times the memory of its text. So equal lists are kept once. */
import { keptIn } from '../../../core/base/memoize.ts';
import type { Json } from '../../../core/model/scenario.ts';
import { isJsonList, isJsonObject } from '../exact-json.ts';

/** Longer lists are seldom equal. */
const MAX_ITEMS = 32;

export class SharedLists {
  private readonly byText = new Map<string, Json>();

  /** Returns an equal value. */
  share(value: Json): Json {
    if (isJsonObject(value))
      return Object.fromEntries(Object.entries(value).map(([name, field]) => [name, this.share(field)]));
    if (!isJsonList(value) || value.length > MAX_ITEMS) return value;
    return keptIn(this.byText, JSON.stringify(value), () => value);
  }
}
